import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';

type Adapters = Readonly<
  Record<
    string,
    readonly Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal' | 'mac'>[] | undefined
  >
>;

const virtualName =
  /^(docker|br-|bridge|veth|virbr|vmnet|vboxnet|u?tun|tap|wg|zt|ppp)|vmware|virtualbox|vpn|tailscale|zerotier/i;
/** Tunnels, and the host's adapters of VMware and VirtualBox. Windows may call them just "Ethernet 2". */
const virtualMac = /^(00:00:00:00|00:50:56:c0|0a:00:27)/;

/** Returns the address under which other machines in the network can most likely reach this one. */
export function lanAddress(adapters: Adapters = networkInterfaces()): string {
  const candidates = Object.entries(adapters)
    .flatMap(([name, addresses = []]) => addresses.map((each) => ({ ...each, name })))
    .filter(({ family, internal }) => family === 'IPv4' && !internal);
  const physical = candidates.find(
    ({ name, mac, address }) =>
      !virtualName.test(name) && !virtualMac.test(mac) && !address.startsWith('169.254.'),
  );
  return (physical ?? candidates[0])?.address ?? 'localhost';
}
