/* Times as users type them. */
int main(void)
{
    return 77;
}
