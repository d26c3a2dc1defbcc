/* Notifications to the service manager. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "node/base/supervisor.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

static char folder[FOLDER_BYTES];

static int make_folder(void **state)
{
    (void)state;
    folder_make(folder, "supervisor");
    return 0;
}

static int remove_folder(void **state)
{
    (void)state;
    return folder_remove(folder);
}

TEST_GROUP_FIXTURE(make_folder, remove_folder);

/* A manager's socket. `name` is as in $NOTIFY_SOCKET, where @ stands for a zero byte. */
static int listen_at(const char *name)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const size_t length = strlen(name);
    assert_true(length < sizeof address.sun_path);
    memcpy(address.sun_path, name, length);
    if (name[0] == '@')
        address.sun_path[0] = '\0';
    const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    assert_int_equal(bind(fd, (const struct sockaddr *)&address,
                          (socklen_t)(offsetof(struct sockaddr_un, sun_path) + length)),
                     0);
    assert_int_equal(setenv("NOTIFY_SOCKET", name, 1), 0);
    return fd;
}

static void assert_notified(const char *name)
{
    char text[64] = "";
    const int fd = listen_at(name);
    supervisor_notify("READY=1\nSTATUS=well");
    assert_int_equal(recv(fd, text, sizeof text - 1, MSG_DONTWAIT), strlen("READY=1\nSTATUS=well"));
    assert_string_equal(text, "READY=1\nSTATUS=well");
    (void)close(fd);
}

TEST(a_notification_is_sent_as_one_datagram)
{
    char name[FOLDER_BYTES + 16];
    (void)snprintf(name, sizeof name, "%s/notify", folder);
    assert_notified(name);
}

TEST(a_leading_at_sign_names_an_abstract_socket)
{
    char name[FOLDER_BYTES + 16];
    (void)snprintf(name, sizeof name, "@%s", folder);
    assert_notified(name);
}

TEST(a_missing_or_unusable_notify_socket_is_ignored)
{
    char name[200];
    assert_int_equal(unsetenv("NOTIFY_SOCKET"), 0);
    supervisor_notify("READY=1");
    (void)snprintf(name, sizeof name, "%s/nobody", folder);
    assert_int_equal(setenv("NOTIFY_SOCKET", name, 1), 0);
    supervisor_notify("READY=1");
    memset(name, 'a', sizeof name - 1);
    name[0] = '/';
    name[sizeof name - 1] = '\0';
    assert_int_equal(setenv("NOTIFY_SOCKET", name, 1), 0);
    supervisor_notify("READY=1");
    assert_int_equal(setenv("NOTIFY_SOCKET", "vsock:2:1", 1), 0);
    supervisor_notify("READY=1");
}
