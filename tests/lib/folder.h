/* tests/lib/folder.h -- Temporary folders for tests. */
#ifndef CAIRN_TESTS_LIB_FOLDER_H
#define CAIRN_TESTS_LIB_FOLDER_H

#define FOLDER_BYTES 64

/* Creates /tmp/cairn-NAME-XXXXXX, or fails the calling test. */
void folder_make(char folder[FOLDER_BYTES], const char *name);

/* Removes the folder recursively. Returns 0 on success, like a cmocka teardown. */
int folder_remove(const char *folder);

#endif
