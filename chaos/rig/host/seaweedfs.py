"""SeaweedFS as a local S3 service, in one process."""

import http.client
import json
import secrets
from pathlib import Path

from host.process import Process, reserve_port

BUCKET = "photos"
LOOPBACK = "127.0.0.1"
PARTS = ("master", "volume", "filer", "s3")


class SeaweedFS(Process):
    """It has one bucket, at `url`, and one access key, `key`, which is also in `key_file`.

    Only the S3 API listens on `host`; its other parts stay on loopback. A restart keeps the ports and the data.
    Uploads may wait until about 16 seconds after its start."""

    ready_pause_s = 0.1

    def __init__(self, program: str, folder: Path, host: str = LOOPBACK) -> None:
        # By default, the first upload would create seven volumes.
        environment = {"HOME": str(folder), "WEED_MASTER_VOLUME_GROWTH_COPY_1": "1"}
        super().__init__("SeaweedFS", folder / "log", cwd=folder, env=environment)
        (folder / "data").mkdir(parents=True, exist_ok=True)
        self.key = "cairn:" + secrets.token_hex(20)
        self.key_file = folder / "key"
        self.key_file.touch(0o600)
        self.key_file.write_text(self.key + "\n", encoding="ascii")
        # An administrator's upload would create a missing bucket.
        identity = {"name": "cairn", "actions": ["Read", "Write", "List"],
                    "credentials": [dict(zip(("accessKey", "secretKey"), self.key.split(":")))]}
        (folder / "s3.json").write_text(json.dumps({"identities": [identity]}), encoding="ascii")
        ports = {f"{part}.port{kind}": reserve_port(self.resources, host if part == "s3" else LOOPBACK)
                 for part in PARTS for kind in ("", ".grpc")}
        for part in PARTS:  # it has no option to put these elsewhere
            path = Path(f"/tmp/seaweedfs-{part}-grpc-{ports[part + '.port.grpc']}.sock")
            self.resources.callback(path.unlink, missing_ok=True)
        self.host, self.port, self._filer_port = host, ports["s3.port"], ports["filer.port"]
        self.url = f"http://{host}:{self.port}/{BUCKET}"
        self.words = [program, "-logtostderr", "server", "-dir=data", f"-ip={LOOPBACK}", f"-ip.bind={LOOPBACK}",
                      "-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=1024",
                      "-volume.max=32", "-volume.minFreeSpace=0", "-volume.preStopSeconds=0",
                      "-filer", "-filer.localSocket=filer.sock", "-s3", f"-s3.ip.bind={host}", "-s3.config=s3.json",
                      "-s3.localSocket=s3.sock", "-s3.port.iceberg=0", "-s3.iam=false",
                      *(f"-{name}={port}" for name, port in ports.items())]

    def _request(self, host: str, port: int, method: str, path: str) -> tuple[int, bytes]:
        connection = http.client.HTTPConnection(host, port, timeout=self.patience_s)
        try:
            connection.request(method, path, headers={"Accept": "application/json"})
            response = connection.getresponse()
            return response.status, response.read()
        finally:
            connection.close()

    def _filer(self, method: str, path: str) -> tuple[int, bytes]:
        return self._request(LOOPBACK, self._filer_port, method, f"/buckets/{BUCKET}/{path}")

    def is_ready(self) -> bool:
        """Creates the bucket on the way."""
        try:
            if self._request(self.host, self.port, "GET", "/status")[0] != 200:
                return False
            self._filer("POST", "")
            return self._filer("GET", "")[0] == 200
        except OSError:
            return False

    def keys(self, folder: str = "") -> list[str]:
        """The keys of the bucket's objects. `folder` is "" or ends in a slash."""
        status, body = self._filer("GET", folder + "?limit=1000000")
        keys = []
        for entry in [] if status == 404 else json.loads(body)["Entries"] or []:
            key = folder + entry["FullPath"].rpartition("/")[2]
            is_folder = entry["Mode"] >> 31
            keys += self.keys(key + "/") if is_folder else [key]
        return sorted(keys)
