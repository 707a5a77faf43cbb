import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { podNotSimulated, volumeSources } from "../../core/api/kinds/core/pod/not-simulated.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { admissionPlugins } from "../../kubernetes/apiserver/admission/index.ts"
import { topicOfField } from "../../core/base/manual-topics.ts"
import { controllers } from "../../kubernetes/controllers/index.ts"
import { notSimulatedCommands } from "../../commands/kubectl/commands/not-simulated.ts"
import { images } from "../../machine/containers/images/catalogue.ts"
import { defaultProfile } from "../../kubernetes/scheduler/profile.ts"
import { readKnownFailures } from "../../dev/testing/known-failures.ts"

const page = new URL("../../../public/real.html", import.meta.url)
const kubeletFailures = new URL("../../kubernetes/kubelet/kubelet-failing.txt", import.meta.url)

const codes = (names: readonly string[]): string => [...new Set(names)].map((name) => `<code>${name}</code>`).join(", ")

/**
 * Formats a table row for a field that is not simulated. In `path`, "spec.type=LoadBalancer" means one value of a
 * field, and "spec.schedulerName!=default-scheduler" means all values but one.
 */
function fieldRow([path, why]: readonly [string, string]): string {
  const [, field = "", not, value] = /^([^!=]+)(?:(!?)=(.*))?$/.exec(path) ?? []
  const only = value === undefined ? "" : `${not === "" ? ": " : " other than "}<code>${value}</code>`
  const topic = topicOfField(`${path}: ${why}`)
  return `<tr><td><code>${field}</code>${only}</td><td>${why}</td><td><a href="manual/${topic.replace("#", ".html#")}">Details</a></td></tr>`
}

function isRepeated(path: string): boolean {
  const ofContainers = path.replace(/^(init|ephemeral)Containers/, "containers")
  return ofContainers !== path && Object.hasOwn(podNotSimulated, ofContainers)
}

/** The generated parts of `real.html`, keyed by the name in the HTML comments that enclose each part. */
const lists: Readonly<Record<string, string>> = {
  // RBAC's escalation check is left out. Orrery implements it as an admission plugin, but in Kubernetes it is not one.
  admission: codes(admissionPlugins.map(({ name }) => name).filter((name) => !name.startsWith("RBAC"))),
  controllers: codes(controllers.map(({ name }) => name)),
  scheduler: codes(defaultProfile.plugins.map(({ name }) => name)),
  kubeletFailures: String(readKnownFailures(kubeletFailures).length),
  volumes: codes(volumeSources.filter((type) => type !== "nfs")),
  images: codes(images.map(({ repository }) => repository.replace(/^docker\.io\/(library\/)?/, "")).toSorted()),
  kinds: codes(
    builtinRegistry.kinds
      .filter(({ simulated }) => !simulated)
      .map(({ kind }) => kind)
      .toSorted(),
  ),
  fields: [
    // A field that every type of container has is listed once.
    ...Object.entries(podNotSimulated)
      .filter(([path]) => !isRepeated(path))
      .map(([path, why]) => [`Pod spec.${path}`, why] as const),
    ...builtinRegistry.kinds.flatMap(({ kind, notSimulated }) =>
      Object.entries(notSimulated).map(([path, why]) => [`${kind} ${path}`, why] as const),
    ),
  ]
    .map(fieldRow)
    .join("\n        "),
  kubectl: codes(notSimulatedCommands.map(({ name }) => name)),
}

test("the lists in real.html match the source", async () => {
  const html = readFileSync(page, "utf8").replaceAll(
    /<!-- (\w+) -->[^]*?<!-- \/\1 -->/g,
    (_, name: string) => `<!-- ${name} -->${lists[name]}<!-- /${name} -->`,
  )
  expect(html).not.toContain("undefined")
  await expect(html).toMatchFileSnapshot("../../../public/real.html")
})
