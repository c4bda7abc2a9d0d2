import { expect, test } from 'vitest';
import { lanAddress } from './lan-address.ts';

const adapter = (address: string, mac = '3c:22:fb:00:00:01') => [
  { address, mac, family: 'IPv4', internal: false } as const,
];

test('the Wi-Fi wins over virtual machines, a VPN and a cable without a network', () => {
  const others = {
    'VMware Network Adapter VMnet8': adapter('192.168.88.1'),
    'vEthernet (WSL)': adapter('172.20.0.1'),
    '以太网 2': adapter('192.168.56.1', '0a:00:27:00:00:05'),
    utun3: adapter('10.8.0.2'),
    Ethernet: adapter('169.254.3.4'),
  };
  expect(lanAddress({ ...others, WLAN: adapter('10.1.2.3') })).toBe('10.1.2.3');
  expect(lanAddress(others)).toBe('192.168.88.1');
  expect(lanAddress({})).toBe('localhost');
});
