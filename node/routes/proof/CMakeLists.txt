cairn_sources(cairn_node
    gather.c
    proofs.c
    signer.c
    text.c)
