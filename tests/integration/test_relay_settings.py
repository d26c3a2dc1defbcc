"""cairn-relay's settings and secrets: variables, a token file that changes, and NATS credentials."""

import os

from harness import Process
from harness.cases import main
from integration.relay import nats_credentials
from integration.relay.cases import Case
from integration.relay.played_feed import TOKEN
from integration.relay.servers import PASSWORD, SECRET, Nats, Receiver, secret_file


def receive(case: Case) -> Receiver:
    receiver = case.enter_context(Receiver(seed=1))
    receiver.flaky = False
    case.feed.happen(3)
    return receiver


def webhook_relay(case: Case, receiver: Receiver, *arguments: str, **more) -> Process:
    return case.relay(receiver.url + "\n", SECRET + "\n", "--state", str(case.folder / "state"), *arguments, **more)


def test_variables_may_end_with_a_newline_and_list_several_tokens(case: Case) -> None:
    receiver = receive(case)
    webhook_relay(case, receiver, CAIRN_TOKEN=TOKEN + "\nalso-accept: old\n", CAIRN_TOKEN_FILE="")
    case.wait_for_events(receiver.events)


def test_flags_override_variables(case: Case) -> None:
    receiver = receive(case)
    case.relay("nats://" + case.feed.dead_node.removeprefix("http://"), "wrong", "--to", receiver.url,
               "--from", case.feed.url, "--state", str(case.folder / "state"),
               "--token-file", secret_file(case.folder, "token", TOKEN),
               "--secret-file", secret_file(case.folder, "secret", SECRET),
               CAIRN_NODE=case.feed.dead_node, CAIRN_TOKEN="wrong", CAIRN_TOKEN_FILE=str(case.folder / "none"))
    case.wait_for_events(receiver.events)


def test_an_invalid_token_variable_is_rejected(case: Case) -> None:
    receiver = receive(case)
    for token in ("two words", "x" * 5000):
        relay = webhook_relay(case, receiver, CAIRN_TOKEN=token)
        assert relay.wait_exit() == 1 and "CAIRN_TOKEN: " in relay.whole_log() and token not in relay.whole_log()


def test_a_replaced_token_file_is_read_again(case: Case) -> None:
    """Behind a symbolic link, as in a Kubernetes volume."""
    receiver, link = receive(case), case.folder / "token"
    link.symlink_to(secret_file(case.folder, "old", "revoked"))
    relay = webhook_relay(case, receiver, CAIRN_TOKEN_FILE=str(link))
    relay.wait_logged("HTTP 401")
    link.unlink()
    link.symlink_to(secret_file(case.folder, "new", TOKEN + "\nalso-accept: revoked"))
    case.wait_for_events(receiver.events)
    assert TOKEN not in relay.whole_log()


def test_a_lost_token_file_leaves_the_token_in_use(case: Case) -> None:
    receiver, path = receive(case), secret_file(case.folder, "token", TOKEN)
    relay = webhook_relay(case, receiver, CAIRN_TOKEN_FILE=path)
    case.wait_for_events(receiver.events)
    os.unlink(path)
    case.feed.restore(forget=1)  # ends the stream
    relay.wait_logged("cannot reload the token")
    relay.wait_logged("the cluster was restored")


def test_a_token_from_a_pipe_is_read_once(case: Case) -> None:
    receiver, path = receive(case), case.folder / "pipe"
    os.mkfifo(path)
    webhook_relay(case, receiver, CAIRN_TOKEN_FILE=str(path))
    path.write_text(TOKEN + "\n")
    case.wait_for_events(receiver.events)


def test_nats_credentials_work_from_a_variable_and_from_a_file(case: Case) -> None:
    configuration, credentials = nats_credentials.create()
    nats = case.server(Nats(case.folder / "nats", configuration))
    path = secret_file(case.folder, "creds", credentials)
    case.relay(nats.url, None).wait_logged("waiting for the stream")
    case.relay(nats.url, credentials).wait_logged(" relaying")
    case.relay(nats.url, None, "--secret-file", path).wait_logged(" relaying")
    os.chmod(path, 0o644)
    assert case.relay(nats.url, None, "--secret-file", path).wait_exit() == 1


def test_a_password_in_the_url_is_never_logged(case: Case) -> None:
    address = case.feed.dead_node.removeprefix("http://")
    first, second = PASSWORD.split("-")
    urls = ["%s://cairn:%s@%s/x" % (scheme, PASSWORD, address) for scheme in ("postgresql", "nats", "http")]
    # These are malformed, and must be rejected before a part of the password is taken for an address.
    malformed = ["postgresql://cairn:%s%s%s@%s/x" % (first, mark, second, address) for mark in "@/"]
    malformed += ["nats://cairn:%s,%s@%s" % (first, second, address)]
    case.feed.happen(1)
    for url in urls + malformed:
        relay = case.relay(url, SECRET if url.startswith("http") else None, "--state", str(case.folder / "state"))
        if url in malformed:
            assert relay.wait_exit() == 2, url
        else:
            relay.wait_logged("waiting for")
            assert relay.stop() == 0
        assert first not in relay.whole_log() and second not in relay.whole_log(), url


if __name__ == "__main__":
    main(parallel=True)
