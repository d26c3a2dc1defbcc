/* The notes of a dry run. */
int main(void)
{
    return 77;
}
