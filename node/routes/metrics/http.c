/* The metrics of the HTTP server, and of the pictures and event streams that it serves. */
#include <stdio.h>

#include "node/base/clock.h"
#include "node/base/metrics_text.h"
#include "node/feed/feeds.h"
#include "node/routes/cache/file_cache.h"
#include "node/routes/metrics/page.h"
#include "node/routes/request/join_budget.h"
#include "node/routes/request/token_budget.h"

static void write_connections(const struct metrics_page *page, const struct http_counters *http)
{
    gauge(page, "cairn_http_connections", http->connections_open, "Open HTTP connections.");
    gauge(page, "cairn_http_connections_limit", http->connections_limit,
          "limits.connections, or less if the descriptor limit requires it.");
    counter(page, "cairn_http_connections_accepted_total", http->connections_total,
            "HTTP connections accepted, including those that were then rejected.");
    counter(
        page, "cairn_http_connections_refused_total", http->connections_refused,
        "HTTP connections over limits.connections, for which none could be evicted. They get 503, "
        "except for health checks and administrators.");
    counter(page, "cairn_http_accept_failures_total", http->accept_failures,
            "Failures to accept a connection, for lack of descriptors or memory.");
    counter(page, "cairn_http_handshakes_total", http->handshakes, "Successful TLS handshakes.");
    counter(page, "cairn_http_handshakes_failed_total", http->handshakes_failed,
            "Failed or abandoned TLS handshakes.");
    gauge(page, "cairn_http_certificate_end_seconds", node_certificate_end(page->node),
          "Expiry of the HTTPS certificate, in Unix seconds; 0 for plain HTTP.");
}

/* Per-client limits. Addresses are in the log, not in labels. */
static void write_fairness(const struct metrics_page *page, const struct http_counters *http)
{
    const struct routes *routes = page->call->routes;
    const struct join_measures joins = join_budget_measure(routes->join_budget);
    const struct token_measures tokens = token_budget_measure(routes->token_budget);
    gauge(page, "cairn_http_buffer_bytes", http->buffer_bytes,
          "Memory of large request and response buffers, which share one budget.");
    metrics_text_family(page->text, "cairn_http_evicted_total", METRICS_COUNTER,
                        "Connections and event readers closed because a resource ran out, and "
                        "their client held most of it.");
    labelled(page, "resource", "connections", http->evicted_connections);
    labelled(page, "resource", "buffers", http->evicted_buffers);
    labelled(page, "resource", "readers", feeds_measure(routes->feeds).evicted);
    metrics_text_family(page->text, "cairn_http_throttled_total", METRICS_COUNTER,
                        "Requests delayed or rejected because their client had used up its share; "
                        "troubleshoot.md explains the reasons.");
    labelled(page, "reason", "join", joins.throttled);
    labelled(page, "reason", "token", tokens.throttled);
    for (enum share_kind kind = SHARE_NONE + 1; kind < SHARE_KINDS; kind++)
        labelled(page, "reason", shares_reason(kind), shares_throttled(routes->shares, kind));
    counter(page, "cairn_join_wrong_code_total", joins.wrong_codes,
            "Join requests whose code was compared and was wrong.");
    counter(page, "cairn_http_wrong_token_total", tokens.wrong,
            "Requests with a wrong admin or back-end token.");
}

static void write_files(const struct metrics_page *page)
{
    const struct routes *routes = page->call->routes;
    gauge(page, "cairn_files_bytes", system_files_bytes(routes_system_state(routes)),
          "Size of the pictures of all hunts; at most 64 MiB.");
    gauge(page, "cairn_file_cache_bytes", routes->files->bytes,
          "Size of the pictures that this node has fetched and cached; at most 32 MiB.");
    counter(page, "cairn_file_fetches_total", routes->files->fetches,
            "Downloads of pictures that this node passed to another node.");
}

static void write_threads(const struct metrics_page *page, const struct http_counters *http)
{
    const struct http_server *server = http_request_server(page->call->request);
    gauge(page, "cairn_http_threads", http_server_threads(server),
          "HTTP worker threads; 0 if the core thread serves HTTP itself.");
    counter(page, "cairn_http_handoffs_total", http->handoffs,
            "Batches of requests that HTTP worker threads passed to the core thread.");
    metrics_text_family(
        page->text, "cairn_thread_cpu_seconds_total", METRICS_COUNTER,
        "CPU time used by the core thread, and by each HTTP worker thread (http-0, http-1, ...).");
    metrics_text_seconds(page->text, &(struct metrics_label){"thread", "core"},
                         clock_system_us(CLOCK_THREAD_CPUTIME_ID));
    for (unsigned i = 0; i < http_server_threads(server); i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "http-%u", i);
        metrics_text_seconds(page->text, &(struct metrics_label){"thread", name},
                             http_server_thread_cpu_us(server, i));
    }
}

static void write_server(const struct metrics_page *page)
{
    const struct http_counters *http =
        http_server_counters(http_request_server(page->call->request));
    counter(page, "cairn_http_requests_total", http->requests,
            "Well-formed HTTP requests received.");
    metrics_text_family(page->text, "cairn_http_responses_total", METRICS_COUNTER,
                        "HTTP responses by status class, including those to malformed requests.");
    labelled(page, "class", "2xx", http->replies[2]);
    labelled(page, "class", "3xx", http->replies[3]);
    labelled(page, "class", "4xx", http->replies[4]);
    labelled(page, "class", "5xx", http->replies[5]);
    counter(page, "cairn_http_malformed_total", http->malformed,
            "Requests rejected for violating the protocol or a limit.");
    counter(page, "cairn_http_timeouts_total", http->timeouts,
            "Requests that were not received in time. Also counted as malformed.");
    counter(page, "cairn_http_received_bytes_total", http->bytes_in,
            "Bytes received in HTTP requests.");
    counter(page, "cairn_http_sent_bytes_total", http->bytes_out, "Bytes sent in HTTP responses.");
    durations(page, "cairn_http_request_duration_seconds", &http->answer_time,
              "Time from the last byte of a request to its response.");
    write_connections(page, http);
    write_fairness(page, http);
    write_threads(page, http);
}

static void write_feeds(const struct metrics_page *page)
{
    const struct feeds_measures feeds = feeds_measure(page->call->routes->feeds);
    gauge(page, "cairn_event_streams", feeds.streams, "Open event streams.");
    gauge(page, "cairn_event_waiters", feeds.waiters, "Long polls waiting for events.");
    counter(page, "cairn_events_told_total", feeds.published,
            "Events published to live streams, each counted once for all readers.");
    counter(page, "cairn_event_streams_cut_total", feeds.cut,
            "Event streams closed because the consumer was too slow.");
    counter(page, "cairn_event_sent_bytes_total", feeds.sent_bytes, "Bytes sent on event streams.");
}

void metrics_page_http(const struct metrics_page *page)
{
    write_server(page);
    write_files(page);
    write_feeds(page);
}
