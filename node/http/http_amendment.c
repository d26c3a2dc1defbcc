#include "node/http/http_amendment.h"

#include <string.h>

const char *http_amendment_query(const struct http_amendment *amendment,
                                 const struct http_request *request)
{
    return amendment->query != NULL ? amendment->query : http_request_query(request);
}

const char *http_amendment_header(const struct http_amendment *amendment,
                                  const struct http_request *request, const char *name)
{
    if (amendment->reply != NULL &&
        (strcmp(name, "Accept-Encoding") == 0 || strcmp(name, "If-None-Match") == 0))
        return NULL;
    return http_request_header(request, name);
}

void http_amendment_reply(const struct http_amendment *amendment, struct http_request *request,
                          const struct http_answer *answer)
{
    if (amendment->reply != NULL && (answer->status == 200 || amendment->handles_errors))
        amendment->reply(request, answer, amendment);
    else
        http_reply(request, answer);
}
