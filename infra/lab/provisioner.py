#!/usr/bin/env python3
"""provisioner.py KUBECONFIG FOLDER: creates a local volume for each claim of the lab's classes that a pod waits for.

A volume is FOLDER/<node>/<namespace>-<claim>-<uid>. The class lab-movable uses "movable" in place of a node.
When its claim is deleted, a volume is deleted too (reclaimPolicy Delete) or kept (Retain).
If a claim requests a larger size, only the reported size changes, because sizes aren't enforced.
Only volumes of the class lab-disk are file systems of their own, which tests can fill, freeze and enlarge.
"""
import os
import shutil
import subprocess
import sys
import threading

from labapi import Api

MOVABLE = "lab-movable"
CLASSES = ("lab", MOVABLE, "lab-disk")
DRIVER = "redisinfra.io/lab"
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
SELECTED_NODE = "volume.kubernetes.io/selected-node"
VOLUMES = "/api/v1/persistentvolumes"
CLAIMS = "/api/v1/persistentvolumeclaims"


class Provisioner:
    def __init__(self, api, folder):
        self._api = api
        self._folder = folder
        self._lock = threading.Lock()  # claims and volumes are watched by two threads

    def run(self):
        self._api.follow_in_background(VOLUMES, lambda items: self._each(items, self._reclaim),
                                       lambda kind, o: self._each([o] if kind != "DELETED" else [], self._reclaim))
        self._api.follow(CLAIMS, lambda items: self._each(items, self._provision),
                         lambda kind, o: self._each([o] if kind != "DELETED" else [], self._provision))

    def _each(self, objects, act):
        with self._lock:
            for o in objects:
                act(o)

    def _provision(self, claim):
        meta, spec = claim["metadata"], claim["spec"]
        node = (meta.get("annotations") or {}).get(SELECTED_NODE)  # set when the scheduler has placed the first pod
        if spec.get("storageClassName") not in CLASSES or meta.get("deletionTimestamp"):
            return
        if spec.get("volumeName"):
            self._grow(claim)
            return
        if not node:
            return
        name = f"pvc-{meta['uid']}"
        place = "movable" if spec["storageClassName"] == MOVABLE else node
        path = os.path.join(self._folder, place, f"{meta['namespace']}-{meta['name']}-{meta['uid']}")
        os.makedirs(path, exist_ok=True)
        if spec["storageClassName"] == "lab-disk" and not os.path.ismount(path):
            mount_disk(path, spec["resources"]["requests"]["storage"])
        os.chmod(path, 0o777)  # like other local provisioners: any user of a pod can write, with or without fsGroup
        status, reply = self._api.call("POST", VOLUMES, self._volume(name, path, claim, node))
        if status not in (201, 409):  # 409: an earlier run created it
            print(f"{name}: {status} {reply.get('message')}", flush=True)
        elif status == 201:
            print(f"{name}: created for {meta['namespace']}/{meta['name']}", flush=True)

    def _grow(self, claim):
        meta, status = claim["metadata"], claim.get("status", {})
        asked = claim["spec"]["resources"]["requests"]["storage"]
        if status.get("phase") != "Bound" or status["capacity"]["storage"] == asked:
            return
        volume = f"{VOLUMES}/{claim['spec']['volumeName']}"
        place = f"/api/v1/namespaces/{meta['namespace']}/persistentvolumeclaims/{meta['name']}"
        if claim["spec"]["storageClassName"] == "lab-disk":
            grow_disk(self._api.call("GET", volume)[1]["spec"]["local"]["path"], asked)
        self._patch(volume, {"spec": {"capacity": {"storage": asked}}})
        self._patch(f"{place}/status", {"status": {"capacity": {"storage": asked}}})

    def _patch(self, path, change):
        status, reply = self._api.call("PATCH", path, change)
        print(f"{path}: {change}" if status == 200 else f"{path}: {status} {reply.get('message')}", flush=True)

    def _volume(self, name, path, claim, node):
        meta, spec = claim["metadata"], claim["spec"]
        reference = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": meta["namespace"],
                     "name": meta["name"], "uid": meta["uid"], "resourceVersion": meta["resourceVersion"]}
        nodes = {"operator": "Exists"} if spec["storageClassName"] == MOVABLE else {"operator": "In", "values": [node]}
        here = {"key": "kubernetes.io/hostname", **nodes}
        return {
            "apiVersion": "v1", "kind": "PersistentVolume",
            "metadata": {"name": name, "annotations": {PROVISIONED_BY: DRIVER}},
            "spec": {
                "capacity": {"storage": spec["resources"]["requests"]["storage"]},
                "accessModes": spec["accessModes"], "volumeMode": spec.get("volumeMode", "Filesystem"),
                "storageClassName": spec["storageClassName"], "persistentVolumeReclaimPolicy": "Delete",
                "claimRef": reference, "local": {"path": path},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [here]}]}},
            },
        }

    def _reclaim(self, volume):
        meta, spec = volume["metadata"], volume["spec"]
        ours = (meta.get("annotations") or {}).get(PROVISIONED_BY) == DRIVER
        released = volume.get("status", {}).get("phase") == "Released"
        if not ours or not released or spec["persistentVolumeReclaimPolicy"] != "Delete":
            return
        path = os.path.realpath(spec["local"]["path"])
        if os.path.dirname(os.path.dirname(path)) != os.path.realpath(self._folder):
            print(f"{meta['name']}: {path} is outside {self._folder} and isn't deleted", flush=True)
            return
        if os.path.ismount(path):
            subprocess.run(["umount", "--lazy", path], check=True)
            os.remove(f"{path}.xfs")
        shutil.rmtree(path, ignore_errors=True)
        status, reply = self._api.call("DELETE", f"{VOLUMES}/{meta['name']}")
        print(f"{meta['name']}: removed" if status in (200, 202, 404) else f"{meta['name']}: {reply}", flush=True)


def mount_disk(path, size):
    image = f"{path}.xfs"
    subprocess.run(["truncate", "-s", size.rstrip("i"), image], check=True)
    # Unlike ext4, XFS grows without CAP_SYS_RESOURCE. The option allows sizes from 16 MiB instead of 300 MiB.
    subprocess.run(["mkfs.xfs", "-q", "-f", "--unsupported", image], check=True)
    subprocess.run(["mount", "-o", "loop", image, path], check=True)


def grow_disk(path, size):
    device = subprocess.check_output(["findmnt", "-nfo", "SOURCE", path], text=True).strip()
    subprocess.run(["truncate", "-s", size.rstrip("i"), f"{path}.xfs"], check=True)
    subprocess.run(["losetup", "--set-capacity", device], check=True)
    subprocess.run(["xfs_growfs", path], check=True)


if __name__ == "__main__":
    Provisioner(Api(sys.argv[1]), sys.argv[2]).run()
