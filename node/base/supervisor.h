/* node/base/supervisor.h -- Status notifications to the service manager. The protocol is
 * sd_notify(3): a datagram to $NOTIFY_SOCKET. libsystemd is avoided because it would link its
 * compressors and libgcrypt. */
#ifndef CAIRN_NODE_BASE_SUPERVISOR_H
#define CAIRN_NODE_BASE_SUPERVISOR_H

/* Sends lines such as "READY=1\nSTATUS=serving". Does nothing without $NOTIFY_SOCKET, logs
 * failures, and blocks for at most a second. */
void supervisor_notify(const char *lines);

#endif
