"""Reads inventories with ansible-core. Input ({"root", "inventory", "password"}) and output are JSON Lines.

The first line of the output is the version.
"""
import json
import sys

from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret
from ansible.plugins import loader as plugins
from ansible.release import __version__
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager


def read(root, inventory, password):
    loader = DataLoader()
    loader.set_basedir(root)
    loader.set_vault_secrets([("default", VaultSecret(password.encode()))])
    manager = InventoryManager(loader, sources=[f"{root}/{inventory}"])
    variables = VariableManager(loader, manager)
    HostVars(manager, variables, loader)
    hosts = {}
    for host in manager.get_hosts():
        known = variables.get_vars(host=host)
        hosts[host.name] = {name: value_of(loader, known, name) for name in known if name.startswith("v_")}
    return {"groups": {name: [host.name for host in group.get_hosts()] for name, group in manager.groups.items()}, "hosts": hosts}


def value_of(loader, known, name):
    try:
        return {"value": Templar(loader, variables=known).template(known[name])}
    except AnsibleError:
        return {"unresolved": True}


# Since 2.15, a program has to do this itself.
if hasattr(plugins, "init_plugin_loader"):
    plugins.init_plugin_loader()
print(json.dumps(__version__))
for line in sys.stdin:
    print(json.dumps(read(**json.loads(line)), default=str), flush=True)
