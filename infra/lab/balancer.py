#!/usr/bin/env python3
"""balancer.py KUBECONFIG NETWORK: gives each Service of type LoadBalancer an address of the network.

The status of the Services is the only record of it, so an address is free when its Service is. kube-proxy forwards the
connections, and start.sh creates the routes to the hub.
"""
import signal
import sys
from ipaddress import ip_network

from labapi import Api


class Balancer:
    def __init__(self, api, network):
        self._api = api
        self._addresses = [str(x) for x in ip_network(network).hosts()]

    def assign(self, services):
        balanced = [s for s in services.values() if s["spec"]["type"] == "LoadBalancer"]
        used = {address_of(s) for s in balanced}
        for service in balanced:
            address, wanted = address_of(service), service["spec"].get("loadBalancerIP")
            if address in self._addresses and wanted in (None, address):
                continue
            free = [x for x in self._addresses if x not in used and wanted in (None, x)]
            if free:
                used.add(free[0])
                self._publish(service, free[0])
            else:
                print(f"{path_of(service)}: {wanted or 'every address'} is used or isn't in the range", flush=True)

    def _publish(self, service, address):
        # with the version, so that a Service that has another type by now gets no address
        change = {"metadata": {"resourceVersion": service["metadata"]["resourceVersion"]},
                  "status": {"loadBalancer": {"ingress": [{"ip": address}]}}}
        status, reply = self._api.call("PATCH", f"{path_of(service)}/status", change)
        print(f"{path_of(service)}: {address if status == 200 else reply.get('message')}", flush=True)
        if status == 200:
            service.update(reply)  # the next Service may come before the event of this change


def address_of(service):
    ingress = service["status"]["loadBalancer"].get("ingress")
    return ingress[0].get("ip") if ingress else None


def path_of(service):
    return f"/api/v1/namespaces/{service['metadata']['namespace']}/services/{service['metadata']['name']}"


if __name__ == "__main__":
    Api(sys.argv[1]).mirror(["/api/v1/services"], Balancer(Api(sys.argv[1]), sys.argv[2]).assign)
    signal.pause()
