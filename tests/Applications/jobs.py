"""Celery: a worker, and a thread that sends it tasks."""
import ssl
import threading
from os import environ as env

from celery import Celery

from app import repeat, report

celery = Celery("jobs", broker=env["REDIS__uri"])
celery.conf.broker_use_ssl = {"ssl_ca_data": env["REDIS__certificates"], "ssl_cert_reqs": ssl.CERT_REQUIRED}


@celery.task(name="job")
def job(number):
    report("jobs", f"ok {number}")


def send(number):
    job.delay(number)


threading.Thread(target=repeat, args=("jobs", 0.2, send), daemon=True).start()
celery.worker_main(["--quiet", "worker", "--concurrency", "1"])
