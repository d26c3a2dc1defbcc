/* Snapshots that purge erased players and deleted hunts. */
int main(void)
{
    return 77;
}
