/* Per-client limits of the HTTP server. */
int main(void)
{
    return 77;
}
