// `ip neigh` and `bridge fdb`, for the permanent entries of a VXLAN device. ARP and MAC learning are not simulated.
import { networkOf } from "../../net/host-network.ts"
import type { VxlanDevice, VxlanPeer } from "../../net/vxlan-device.ts"
import { done, type CommandResult } from "../../shell/commands/contract.ts"
import type { TerminalCommand } from "../machine.ts"

/** Both tools leave the device out of a line if it was asked for. */
const onDevice = (name: string | undefined): string => (name === undefined ? "" : ` dev ${name}`)

export const neighbourText = ({ gateway, mac }: VxlanPeer, device?: string): string =>
  `${gateway}${onDevice(device)} lladdr ${mac} PERMANENT`

export const forwardingText = ({ mac, remote }: VxlanPeer, device?: string): string =>
  `${mac}${onDevice(device)} dst ${remote} self permanent`

/** `words` follow "show". */
export function listPeers(
  device: VxlanDevice | undefined,
  words: readonly string[],
  format: typeof neighbourText,
): CommandResult {
  const [keyword, name] = words
  if (keyword !== undefined && (keyword !== "dev" || words.length !== 2))
    return done(255, "", "Of the selectors, only dev NAME is simulated.\n")
  const note = "Orrery: learned entries are not simulated, only the permanent ones of a VXLAN device\n"
  if (name !== undefined && name !== device?.name && !/^(lo|eth0|cni0|veth\w+)$/.test(name))
    return done(1, "", `Cannot find device "${name}"\n`)
  if (!device || (name ?? device.name) !== device.name) return done(0, "", note)
  const lines = device.peers.values().map((peer) => `${format(peer, name ? undefined : device.name)}\n`)
  return done(0, lines.join(""))
}

export const bridgeCommand: TerminalCommand = ([object = "", verb = "show", ...words], { context }) =>
  object !== "" && "fdb".startsWith(object) && ["show", "list", "lst"].includes(verb)
    ? listPeers(networkOf(context).vxlan, words, forwardingText)
    : done(255, "", "bridge: only bridge fdb show [dev NAME] is simulated\n")
