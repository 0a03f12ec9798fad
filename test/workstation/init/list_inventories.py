"""Runs `ansible-inventory --list` for each JSON line [directory, inventory] on standard input.

Each run is a fork, so that Ansible is imported only once. The result goes to DIRECTORY.json.
"""
import gc
import json
import os
import sys

from ansible.cli.inventory import main
from ansible.plugins.loader import inventory_loader, vars_loader

# Each fork would otherwise load the plugins again, and copy the heap to collect it.
list(inventory_loader.all())
list(vars_loader.all())
gc.freeze()

for directory, inventory in [json.loads(line) for line in sys.stdin]:
    if os.fork() == 0:
        os.chdir(directory)
        main(["ansible-inventory", "--list", "-i", inventory, "--playbook-dir", ".", "--output", f"{directory}.json"])
        sys.exit()
    if os.wait()[1] != 0:
        sys.exit(f"ansible-inventory failed in {directory}")
