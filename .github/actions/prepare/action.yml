name: Prepare the container
description: Lets git use the checkout, and keeps the caches of builds and linters between runs.
inputs:
  cache:
    description: The name of the cache. Without one, nothing is kept.
    default: ""
runs:
  using: composite
  steps:
    # The checkout belongs to the runner's user, and the job runs as root.
    - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    - if: inputs.cache
      run: printf '%s\n' XDG_CACHE_HOME=/var/cache/dev CCACHE_MAXSIZE=300M >>"$GITHUB_ENV"
      shell: bash
    - if: inputs.cache
      uses: actions/cache@v5
      with:
        path: |
          /var/cache/dev/ccache
          /var/cache/dev/cairn/earlier
          /var/cache/dev/cairn/lint
          /var/cache/dev/cairn/lto
        key: ${{ inputs.cache }}/${{ github.sha }}
        restore-keys: ${{ inputs.cache }}/
