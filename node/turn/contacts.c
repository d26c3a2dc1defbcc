#include "node/turn/contacts.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"

/* Contacts are stored in pages named "contacts", "contacts.1", "contacts.2", ..., up to one that is
 * empty or missing. */
#define META_NAME       "contacts"
#define PAGE_CONTACTS   16
#define PAGE_NAME_BYTES 24

static void page_name(char name[PAGE_NAME_BYTES], uint32_t page)
{
    if (page == 0)
        (void)snprintf(name, PAGE_NAME_BYTES, META_NAME);
    else
        (void)snprintf(name, PAGE_NAME_BYTES, META_NAME ".%u", (unsigned)page);
}

/* Returns the node's index, or `count` if it is unknown. */
static uint32_t find(const struct contacts *contacts, uint64_t node)
{
    uint32_t at = 0;
    while (at < contacts->count && contacts->list[at].node != node)
        at++;
    return at;
}

/* Format: node u64, length u8, address. */
static bool take_contact(struct reader *reader, struct contact *ret_contact)
{
    struct contact contact = {.node = take_u64(reader)};
    const uint8_t length = take_u8(reader);
    const uint8_t *address = take_bytes(reader, length);
    if (address == NULL || length == 0 || contact.node == 0)
        return false;
    memcpy(contact.address, address, length);
    if (strlen(contact.address) != length)
        return false;
    *ret_contact = contact;
    return true;
}

/* STATUS_NOT_FOUND: the page is empty or missing. */
static enum status load_page(struct contacts *contacts, struct store *store, uint32_t page)
{
    char name[PAGE_NAME_BYTES];
    uint8_t bytes[STORE_META_BYTES_MAX];
    size_t size = 0;
    page_name(name, page);
    const enum status status = store_get_meta(store, name, bytes, sizeof bytes, &size);
    if (status != STATUS_OK)
        return status;
    struct reader reader;
    reader_init(&reader, bytes, size);
    while (reader_left(&reader) > 0) {
        struct contact contact;
        if (!take_contact(&reader, &contact))
            return STATUS_CORRUPT;
        /* Old directories may have a node on several pages, of which the first is the newest. */
        if (contacts->count < CONTACTS_REMEMBERED &&
            find(contacts, contact.node) == contacts->count)
            contacts->list[contacts->count++] = contact;
    }
    return size > 0 ? STATUS_OK : STATUS_NOT_FOUND;
}

enum status contacts_load(struct contacts *contacts, struct store *store)
{
    struct contacts read = {.count = 0};
    enum status status = STATUS_OK;
    for (uint32_t page = 0; status == STATUS_OK; page++)
        status = load_page(&read, store, page);
    if (status != STATUS_NOT_FOUND)
        return status;
    *contacts = read;
    return STATUS_OK;
}

void contacts_note(struct contacts *contacts, uint64_t node, const char *address)
{
    const size_t length = strlen(address);
    CHECK(node != 0);
    CHECK(length <= ADDRESS_LENGTH_MAX);
    uint32_t at = find(contacts, node);
    if (length == 0 || (at < contacts->count && strcmp(contacts->list[at].address, address) == 0))
        return;
    if (at == CONTACTS_REMEMBERED)
        at--;
    else if (at == contacts->count)
        contacts->count++;
    memmove(&contacts->list[1], &contacts->list[0], at * sizeof contacts->list[0]);
    contacts->list[0] = (struct contact){.node = node};
    memcpy(contacts->list[0].address, address, length);
    contacts->changed = true;
}

void contacts_forget(struct contacts *contacts, uint64_t node)
{
    const uint32_t at = find(contacts, node);
    if (at == contacts->count)
        return;
    contacts->count--;
    memmove(&contacts->list[at], &contacts->list[at + 1],
            (contacts->count - at) * sizeof contacts->list[0]);
    contacts->changed = true;
}

/* Puts the contacts from `first` on that fit into one page; returns how many. */
static uint32_t put_page(const struct contacts *contacts, struct store *store, uint32_t page,
                         uint32_t first)
{
    char name[PAGE_NAME_BYTES];
    uint8_t bytes[STORE_META_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, bytes, sizeof bytes);
    uint32_t count = 0;
    for (; count < PAGE_CONTACTS && first + count < contacts->count; count++) {
        const struct contact *contact = &contacts->list[first + count];
        const size_t length = strlen(contact->address);
        if (8 + 1 + length > writer.capacity - writer.used)
            break;
        put_u64(&writer, contact->node);
        put_u8(&writer, (uint8_t)length);
        put_bytes(&writer, contact->address, length);
    }
    CHECK(writer_ok(&writer));
    page_name(name, page);
    store_put_meta(store, name, bytes, writer.used);
    return count;
}

void contacts_put(struct contacts *contacts, struct store *store)
{
    uint32_t page = 0, first = 0, count;
    while ((count = put_page(contacts, store, page++, first)) > 0)
        first += count;
    contacts->changed = false;
}
