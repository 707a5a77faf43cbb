// The files that come with a node's operating system.
import { memoised } from "../../base/memo.ts"
import { nodeResolver } from "../../net/resolver.ts"
import type { Context } from "../../sim/types.ts"
import type { View } from "./filesystem.ts"

/** The nodes' own resolv.conf. */
export const nodeResolvConf = `nameserver ${nodeResolver}\n`

export const systemFiles = memoised((hostName): Readonly<Record<string, string>> => ({
  "/etc/hostname": `${hostName}\n`,
  "/etc/hosts": `127.0.0.1\tlocalhost\n127.0.1.1\t${hostName}\n`,
  "/etc/os-release":
    'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nNAME="Debian GNU/Linux"\nVERSION_ID="13"\nVERSION="13 (trixie)"\nVERSION_CODENAME=trixie\nID=debian\n',
  "/etc/resolv.conf": nodeResolvConf,
}))

export const fileClock = ({ epochMicros, now }: Context): NonNullable<View["clock"]> => ({
  now: epochMicros + now,
  start: epochMicros,
})

/** Whether a node path is a private key, a kubeconfig or a static Pod manifest, which kubeadm lets only root read. */
export const isPrivateHostFile = (path: string): boolean =>
  /^\/etc\/kubernetes\/(pki\/.*\.key|[^/]+\.conf|manifests\/.+)$|^\/var\/lib\/kubelet\/pki\/.*\.(key|pem)$/.test(path)
