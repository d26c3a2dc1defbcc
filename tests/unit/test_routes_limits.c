/* Per-client limits of the routes. */
int main(void)
{
    return 77;
}
