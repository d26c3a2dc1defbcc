"""A stand-in for Argo CD's sync: `helm template` without the cluster, then `kubectl apply` by phase, wave and kind.

As Argo CD's manual says of a chart with Argo CD hooks, Helm's hooks are ignored. Each wave but a last one without hooks
must become healthy."""

import itertools
import json

import yaml

from control_plane import NAMESPACE, namespaced
from sandbox import run, wait_until

PHASES = ("PreSync", "Sync", "PostSync")
KINDS = ("PodDisruptionBudget", "ServiceAccount", "Secret", "ConfigMap", "PersistentVolumeClaim", "Role", "RoleBinding",
         "Service", "StatefulSet", "Job", "CronJob", "Ingress")


class SyncFailed(Exception):
    """A Job has failed. The argument is its name."""


class Manifest:
    def __init__(self, body):
        self.body, self.kind, self.name = body, body["kind"], body["metadata"]["name"]
        self.reference = "%s/%s" % (self.kind, self.name)
        annotations = body["metadata"].get("annotations", {})

        def words(key):
            return [word for word in annotations.get(key, "").split(",") if word]

        own, helms = words("argocd.argoproj.io/hook"), words("helm.sh/hook")
        self.is_hook = bool(own or helms)
        self.phases = set(own if self.is_hook else ["Sync"])
        self.wave = int(annotations.get("argocd.argoproj.io/sync-wave", 0))
        self.policies = set(words("argocd.argoproj.io/hook-delete-policy")) or {"BeforeHookCreation"}


def delete(manifests):
    if manifests:
        run("kubectl", "delete", "--ignore-not-found", *(one.reference for one in manifests))


class Application:
    def __init__(self, api, chart, values):
        self.api, self.chart, self.values = api, chart, values

    def waves(self):
        text = run("helm", "template", "cairn", self.chart, "--namespace", NAMESPACE, "--values=-",
                   input=json.dumps(self.values))
        manifests = sorted((Manifest(one) for one in yaml.safe_load_all(text) if one),
                           key=lambda one: (one.wave, KINDS.index(one.kind), one.name))
        return [list(wave) for phase in PHASES
                for _, wave in itertools.groupby((one for one in manifests if phase in one.phases), lambda m: m.wave)]

    def is_healthy(self, manifest):
        if manifest.kind == "Job":
            job = self.api.get(namespaced("jobs/" + manifest.name, "/apis/batch/v1"))
            conditions = {condition["type"] for condition in job["status"].get("conditions", [])}
            if "Failed" in conditions:
                raise SyncFailed(manifest.name)
            return "Complete" in conditions
        if manifest.kind == "StatefulSet":
            found = self.api.get(namespaced("statefulsets/" + manifest.name, "/apis/apps/v1"))
            status = found["status"]
            return (status.get("observedGeneration") == found["metadata"]["generation"] and
                    min(status.get("readyReplicas", 0), status.get("updatedReplicas", 0)) >= found["spec"]["replicas"])
        return True

    def sync(self, terminate=False, **changes):
        """Syncs with changed values. With `terminate`, an operator ends the sync once it waits only for the nodes."""
        self.values.update(changes)
        waves = self.waves()
        for wave in waves:
            hooks = [one for one in wave if one.is_hook]
            delete([hook for hook in hooks if "BeforeHookCreation" in hook.policies])
            run("kubectl", "apply", "--filename=-", input=yaml.safe_dump_all(one.body for one in wave))
            if wave is waves[-1] and not hooks:
                break
            is_last = terminate and any(one.kind == "StatefulSet" for one in wave)
            wait_until("a wave to be healthy", lambda: all(map(self.is_healthy, hooks if is_last else wave)))
            if is_last:
                return
        delete([one for wave in waves for one in wave if one.is_hook and "HookSucceeded" in one.policies])
