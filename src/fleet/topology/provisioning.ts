import type { Inventory } from '../../inventory/inventory.js';
import type { Provisioning, Role, ToolName } from '../fleet.js';
import type { RoleSettings } from '../node-flags.js';
import type { VariableReader } from '../variable-reader.js';
import { readRoleSettings } from './tool-settings.js';

export function readProvisioning(inventory: Inventory, reader: VariableReader, tool: ToolName): Provisioning {
  const { host } = reader;
  const has = (name: string): boolean => inventory.valuesOf(host, name).length > 0;
  const settings: { [R in Role]?: RoleSettings } = {};
  return {
    settingsAs(role) {
      settings[role] ??= readRoleSettings(inventory, host, tool, role);
      return settings[role];
    },
    declaresEtcd: reader.boolean('k3s_etcd_datastore', false),
    declaresToken: has('k3s_control_token'),
    choosesPrimary: has('k3s_primary_control_node') || has('k3s_control_delegate'),
  };
}
