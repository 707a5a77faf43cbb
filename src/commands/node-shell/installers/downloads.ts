// What a lab gets when it downloads a tool that its machine already has. Each program is a script that runs the
// simulated one, so the lab can unpack, verify, move and run it as it would the real file.
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex } from "@noble/hashes/utils.js"
import { byteArrayOf } from "../../../core/base/binary-text.ts"
import { downloadNameOf } from "../../../core/base/published-addons.ts"
import { writeTar } from "../../../core/base/tar-format.ts"
import { gzip } from "../../../machine/shell/gzip.ts"
import type { LocalCopy } from "../../../machine/terminal/downloads.ts"
import { toolAt, type Tool } from "./tools.ts"

/** Labs unpack the etcd server together with etcdctl, and then ask it for its version. */
const etcdServer = `#!/bin/bash
if [ "$1" = --version ]; then etcdctl version | sed -n 's/^etcdctl version/etcd Version/p'; exit; fi
echo "etcd: a server outside the cluster is not simulated" >&2
exit 1
`

const launcherOf = (program: string): string =>
  program === "etcd" ? etcdServer : `#!/bin/bash\nexec /usr/bin/${program} "$@"\n`

function installerOf({ programs: [name], installsHere }: Tool): string {
  if (!installsHere) return `#!/bin/bash\necho "${name} is already installed"\n`
  return `#!/bin/bash
where=$PWD
for argument in "$@"; do if [ -d "$argument" ]; then where=$argument; fi; done
printf '%s' '${launcherOf(name)}' > "$where/${name}"
chmod +x "$where/${name}"
echo "${name} installed to $where/${name}"
`
}

function archiveOf({ programs, pathInArchive = (program) => program }: Tool, stem: string): string {
  const entries = programs.map((each) => ({ name: pathInArchive(each, stem), mode: 0o755, text: launcherOf(each) }))
  return gzip(writeTar(entries, 0))
}

/** A program or an archive of a release, such as "argocd-linux-amd64" or "helm-v3.14.0-linux-amd64.tar.gz". */
function releaseFileOf(tool: Tool, file: string): string | undefined {
  const [name] = tool.programs
  const stem = file.replace(/\.(tar\.gz|tgz)$/, "")
  if (
    !new RegExp(`^${name}([-_]v?[\\d.]+(-rc\\.?\\d+)?)?([-_]linux[-_]?(amd64|x86_64|arm64|aarch64|64))?$`, "i").test(
      stem,
    )
  )
    return undefined
  return stem === file ? launcherOf(name) : archiveOf(tool, stem)
}

function checksumOf(tool: Tool, file: string): string | undefined {
  const [, checked = "", suffix] = /^(.*)\.(sha256|sha256sum)$/.exec(file) ?? []
  const text = releaseFileOf(tool, checked)
  if (text === undefined) return undefined
  const digest = bytesToHex(sha256(byteArrayOf(text)))
  return suffix === "sha256" ? digest : `${digest}  ${checked}\n`
}

function textAt(tool: Tool, place: string): string | undefined {
  const file = place.split("/").slice(1).at(-1) ?? ""
  if (tool.installer?.test(file)) return installerOf(tool)
  if (/^((stable|latest)(-[\d.]+)?\.txt|helm\d?-latest-version)$/.test(file)) return tool.version
  if (file === "VERSION") return `${tool.version.replace(/^v/, "")}\n`
  if (/^api\.github\.com\/.*\/releases\/latest$/.test(place))
    return `${JSON.stringify({ tag_name: tool.version, name: tool.version }, null, 2)}\n`
  if (/^(Release\.key|signing\.asc|gpgkey)$/.test(file)) return "Signing keys are not simulated.\n"
  return checksumOf(tool, file) ?? releaseFileOf(tool, file)
}

/** The stand-in for a tool's installation script, release, checksum, latest version or signing key. */
export function toolDownloadAt(url: string): LocalCopy | undefined {
  const tool = toolAt(url)
  const text = tool && textAt(tool, downloadNameOf(url))
  if (!tool || text === undefined) return undefined
  const notice = `Orrery: ${tool.programs[0]} is already installed, so this URL is not downloaded. Its version stays the same.\n`
  return { text, notice }
}

/** Like {@link toolDownloadAt}, for a URL in a script, where a variable may complete it. */
export const isToolDownload = (url: string): boolean =>
  /[$`]/.test(url) ? toolAt(url) !== undefined && !/\.ya?ml$/.test(url) : toolDownloadAt(url) !== undefined
