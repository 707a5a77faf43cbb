// What the machines of a Killercoda lab have besides those of any kubeadm cluster.
import { textAt } from "../../core/base/json-path.ts"
import type { HostSpec } from "../../core/sim/types.ts"
import { clusterSettingsOf, hasConsole, hostsOf } from "./hosts.ts"
import { profileOf } from "./profiles.ts"
import type { Topology } from "./topology.ts"
import { publishedFiles } from "./addons/published.ts"

const waitForNodes = "#!/bin/bash\nkubectl wait --for=condition=Ready nodes --all > /dev/null\n"

/** Returns the function that turns each node of a lab into a workstation. */
export function labSetup(topology: Topology): (spec: HostSpec) => HostSpec {
  if (!topology.environment) return (spec) => spec
  // Katacoda's labs call the machines host01, host02 and so on.
  const hosts = hostsOf(topology)
    .filter(hasConsole)
    .map(({ name, facts }, i) => `${textAt(facts, "address")}\t${name} host${String(i + 1).padStart(2, "0")}\n`)
  const { endpoint } = clusterSettingsOf(topology)
  const files = {
    ...profileOf(topology).laptopFiles(endpoint),
    ...publishedFiles(endpoint),
    "/etc/hosts": `127.0.0.1\tlocalhost\n${hosts.join("")}`,
    "/root/.bashrc": "alias k=kubectl\n",
    "/root/.vimrc": "set expandtab\nset tabstop=2\nset shiftwidth=2\n",
    // Scripts and `watch` do not expand aliases.
    "/usr/local/bin/k": '#!/bin/bash\nexec kubectl "$@"\n',
    // Installation guides expect these two directories.
    "/usr/share/keyrings/debian-archive-keyring.gpg": "",
    "/etc/apt/keyrings/kubernetes-apt-keyring.gpg": "",
    "/usr/local/bin/launch.sh": waitForNodes,
  }
  return (spec) => {
    if (!hasConsole(spec)) return spec
    const disk = { ...files, "/etc/killercoda/host": `http://${spec.name}:PORT\n`, ...spec.disk }
    return { ...spec, facts: { ...spec.facts, workstation: true }, disk }
  }
}
