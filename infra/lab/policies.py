#!/usr/bin/env python3
"""policies.py KUBECONFIG HUB-ADDRESS: enforces the NetworkPolicies on one node, for pods with an address of their own.

All rules are in one nftables table that is replaced as a whole. It sees packets after kube-proxy has replaced the
address of a Service by a pod's address. Connections from the node to its pods don't pass the hook "forward", so they
are always allowed, as Kubernetes demands. So are connections from the API server in the hub, for `kubectl proxy`.
"""
import subprocess
import sys
import threading
from collections import defaultdict
from dataclasses import dataclass, field
from ipaddress import IPv4Network, collapse_addresses, ip_network

from labapi import Api

PATHS = ("/apis/networking.k8s.io/v1/networkpolicies", "/api/v1/pods", "/api/v1/namespaces")
PEERS = {"ingress": "from", "egress": "to"}
PEER_ADDRESS = {"ingress": "saddr", "egress": "daddr"}
TABLE = """table ip lab_policies {{}}
delete table ip lab_policies
table ip lab_policies {{
  chain forward {{
    type filter hook forward priority filter
    ct state established,related accept
    ip saddr {hub} accept
    {own}
    {egress}
    {ingress}
  }}
  chain input {{
    type filter hook input priority filter
    ct state established,related accept
    {egress}
  }}
{chains}}}
"""


@dataclass(frozen=True)
class Peer:
    """A pod or a block of addresses."""
    network: IPv4Network
    namespace: str = ""
    labels: dict = field(default_factory=dict)
    ports: dict = field(default_factory=dict)  # numbers by (name, protocol)
    only: str = ""  # what can be opened there at all, as a condition of nftables

    @property
    def address(self):
        return self.network.network_address


ANYWHERE = Peer(ip_network("0.0.0.0/0"))


class Ruleset:
    """The nftables table for the current objects."""

    def __init__(self, policies, pods, namespaces, hub):
        self._hub = hub
        self._policies = policies
        self._pods = pods
        self._namespaces = namespaces
        # The lab's DNS server isn't a pod, but policies allow it by the labels that its pods have elsewhere.
        dns = Peer(ip_network(hub), "kube-system", {"k8s-app": "kube-dns"}, only="th dport 53 ")
        self._peers = [*self._pods, dns]

    def __str__(self):
        chains, jumps = "", {"ingress": [], "egress": []}
        for pod in self._pods:
            for direction, jump in jumps.items():
                selecting = [p for p in self._policies if applies(p, pod, direction)]
                if selecting:
                    name = f"{direction}-{pod.address}"
                    jump.append(f"{pod.address} : jump {name}")
                    rules = [rule for p in selecting for rule in self._rules(p, pod, direction)]
                    chains += "\n    ".join([f"  chain {name} {{", *rules, "drop"]) + "\n  }\n"
        own = ", ".join(f"{p.address} . {p.address}" for p in self._pods)  # a pod may always reach itself
        return TABLE.format(
            chains=chains, hub=self._hub, own=own and f"ip saddr . ip daddr {{ {own} }} accept",
            ingress=jumps["ingress"] and f"ip daddr vmap {{ {', '.join(jumps['ingress'])} }}" or "",
            egress=jumps["egress"] and f"ip saddr vmap {{ {', '.join(jumps['egress'])} }}" or "")

    def _rules(self, policy, pod, direction):
        """What the policy allows. "return" and not "accept", because the pod at the other end has policies too."""
        for rule in policy["spec"].get(direction) or []:
            allowed = defaultdict(list)
            for peer in self._chosen(rule.get(PEERS[direction]), policy["metadata"]["namespace"]):
                for ports in conditions(rule.get("ports"), pod if direction == "ingress" else peer):
                    allowed[ports].append(peer.network)
            for ports, networks in allowed.items():
                addresses = ", ".join(map(str, collapse_addresses(networks)))
                yield f"ip {PEER_ADDRESS[direction]} {{ {addresses} }} {ports} return"

    def _chosen(self, elements, namespace):
        if not elements:
            return [ANYWHERE, *self._peers]  # the pods too, because only they have ports with names
        return [peer for element in elements for peer in
                (block(element["ipBlock"]) if "ipBlock" in element else self._pods_of(element, namespace))]

    def _pods_of(self, element, namespace):
        where, which = element.get("namespaceSelector"), element.get("podSelector") or {}
        for peer in self._peers:
            near = peer.namespace == namespace if where is None \
                else selects(where, self._namespaces.get(peer.namespace, {}))
            if near and selects(which, peer.labels):
                yield peer


def find_pods(objects):
    """Returns the pods that have an address of their own."""
    found = {}  # by address, because after a restart of the lab a pod may still report an address that is another's now
    for o in objects:
        meta, spec, status = o["metadata"], o["spec"], o["status"]
        if status.get("podIP") and not spec.get("hostNetwork") and status["phase"] not in ("Succeeded", "Failed"):
            ports = {(port["name"], port["protocol"]): port["containerPort"]
                     for container in spec["containers"] for port in container.get("ports") or [] if "name" in port}
            found[status["podIP"]] = Peer(
                ip_network(status["podIP"]), meta["namespace"], meta.get("labels") or {}, ports)
    return list(found.values())


def applies(policy, pod, direction):
    spec = policy["spec"]
    types = spec.get("policyTypes") or ["Ingress", *(["Egress"] if spec.get("egress") else [])]
    return direction.capitalize() in types and policy["metadata"]["namespace"] == pod.namespace \
        and selects(spec["podSelector"], pod.labels)


def selects(selector, labels):
    return all(labels.get(key) == value for key, value in (selector.get("matchLabels") or {}).items()) \
        and all(holds(e, labels) for e in selector.get("matchExpressions") or [])


def holds(expression, labels):
    value, values = labels.get(expression["key"]), expression.get("values") or []
    return {"In": value in values, "NotIn": value not in values,
            "Exists": value is not None, "DoesNotExist": value is None}[expression["operator"]]


def block(ip_block):
    networks = [n for n in [ip_network(ip_block["cidr"], strict=False)] if n.version == 4]  # the lab has no IPv6
    for hole in (ip_network(x, strict=False) for x in ip_block.get("except") or []):
        networks = [part for n in networks if not n.subnet_of(hole)
                    for part in (n.address_exclude(hole) if hole.subnet_of(n) else [n])]
    return map(Peer, networks)


def conditions(ports, destination):
    """The conditions of nftables for the ports of a rule. A port's name means what the destination calls so."""
    if not ports:
        yield destination.only
    for port in ports or []:
        protocol, number = port.get("protocol", "TCP"), port.get("port")
        if isinstance(number, str):
            number = destination.ports.get((number, protocol))
            if number is None:
                continue
        last = f"-{port['endPort']}" if "endPort" in port else ""
        yield destination.only + (f"{protocol.lower()} dport {number}{last}" if number
                                  else f"meta l4proto {protocol.lower()}")


class Enforcer:
    """Applies the newest objects, and skips the states that have come and gone while nft was running."""

    def __init__(self, hub):
        self._hub = hub
        self._inputs = None
        self._changed = threading.Event()

    def notice(self, policies, pods, namespaces):
        labels = {name: o["metadata"].get("labels") or {} for (_, name), o in namespaces.items()}
        inputs = (list(policies.values()), find_pods(pods.values()), labels)
        if inputs != self._inputs:  # most events only change the status of a pod
            self._inputs = inputs
            self._changed.set()

    def run(self):
        while self._changed.wait():
            self._changed.clear()
            rules = str(Ruleset(*self._inputs, self._hub))
            subprocess.run(["nft", "-f", "-"], input=rules, text=True, check=True)


if __name__ == "__main__":
    enforcer = Enforcer(sys.argv[2])
    Api(sys.argv[1]).mirror(PATHS, enforcer.notice)
    enforcer.run()
