"""The Prometheus Operator's kinds, without its schemas: the API server accepts any spec for them."""

from sandbox import run

GROUP = "monitoring.coreos.com"


def define_monitoring_resources(api):
    for kind in ("ServiceMonitor", "PrometheusRule"):
        plural = kind.lower() + "s"
        api.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
            "metadata": {"name": "%s.%s" % (plural, GROUP)},
            "spec": {"group": GROUP, "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
                     "versions": [{"name": "v1", "served": True, "storage": True, "schema": {
                         "openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}]}})
    run("kubectl", "wait", "--for=condition=established", "--all", "customresourcedefinitions")
