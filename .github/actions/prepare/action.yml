name: Prepare the container
description: Lets git use the checkout, and keeps a compiler cache between runs.
inputs:
  cache:
    description: The name of the compiler cache. Without one, nothing is kept.
    default: ""
runs:
  using: composite
  steps:
    # The checkout belongs to the runner's user, and the job runs as root.
    - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    - if: inputs.cache
      run: printf '%s\n' CCACHE_DIR=/var/cache/ccache CCACHE_MAXSIZE=300M >>"$GITHUB_ENV"
      shell: bash
    - if: inputs.cache
      uses: actions/cache@v5
      with:
        path: /var/cache/ccache
        key: ${{ inputs.cache }}/${{ github.sha }}
        restore-keys: ${{ inputs.cache }}/
