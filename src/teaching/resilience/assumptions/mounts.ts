// What a stand-in cannot show about its volumes, because the files of its image are unknown.
import { listAt, nameOf, textAt, textsAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { standIn } from "../../../machine/containers/images/index.ts"
import { kubectl } from "../../diagnosis/evidence.ts"
import { namespaceOf } from "../manifest.ts"
import { containerPath, containersOf } from "../pod-specs.ts"
import { podsOf } from "./images.ts"
import type { Preparation, Workload } from "./preparation.ts"

export function assumeMounts(it: Preparation, workload: Workload): void {
  const { object, spec, field } = workload
  for (const container of containersOf(spec).filter((each) => standIn(textAt(each, "image"))))
    for (const [i, mount] of listAt(container, "volumeMounts").entries()) {
      const text = objectionTo(mount, container, spec)
      if (text === undefined) continue
      it.assume({
        id: `mount/${nameOf(object)}/${textAt(mount, "mountPath")}`,
        text,
        command: kubectl(`describe pod ${podsOf(workload)}`, namespaceOf(object)),
        symptoms: ["crash", "creating"],
        fields: [field(`${containerPath(spec, container)}.volumeMounts[${i}].mountPath`)],
        isSuspect: true,
      })
    }
  assumeWritable(it, workload)
}

const fileName = /\.(cfg|cnf|conf|config|crt|env|html|ini|js|json|key|pem|properties|py|sh|sql|toml|txt|xml|ya?ml)$/
const programDirectory = /^\/(app|bin|etc|opt|usr|usr\/(local\/)?bin|usr\/src\/app)$/

function objectionTo(mount: JsonObject, container: JsonObject, spec: JsonObject): string | undefined {
  const path = textAt(mount, "mountPath").replace(/\/$/, "")
  const volume = listAt(spec, "volumes").find(({ name }) => name === mount["name"])
  if (mount["subPath"] || mount["subPathExpr"] || !volume || volume["hostPath"]) return undefined
  if (fileName.test(path))
    return `${path} is meant to be a directory. To mount a volume's key as one file, use \`subPath\`.`
  const [program = ""] = textsAt(container, "command")
  // Such a volume usually brings the script that is run.
  const hasScripts =
    valueAt(volume, ["configMap", "defaultMode"]) !== undefined || listAt(spec, "initContainers").length > 0
  if (program.startsWith(`${path}/`) && !hasScripts)
    return `${program} is in the volume. A volume at ${path} hides the image's own files there.`
  return programDirectory.test(path)
    ? `The image has nothing that it needs in ${path}. A volume there hides all of its files.`
    : undefined
}

/** A new volume belongs to root, and many images run as another user. */
function assumeWritable(it: Preparation, { object, spec, field }: Workload): void {
  const claimed = [
    ...listAt(spec, "volumes").flatMap((volume) => (volume["persistentVolumeClaim"] ? textAt(volume, "name") : [])),
    ...listAt(object, "spec", "volumeClaimTemplates").map(nameOf),
  ]
  const isPrepared =
    valueAt(spec, ["securityContext", "fsGroup"]) !== undefined || /\bch(own|mod)\b/.test(JSON.stringify(spec))
  for (const container of isPrepared ? [] : listAt(spec, "containers")) {
    const mount = listAt(container, "volumeMounts").find(
      (each) => claimed.includes(textAt(each, "name")) && !each["readOnly"],
    )
    const user = [container, spec]
      .map((each) => valueAt(each, ["securityContext", "runAsUser"]))
      .find((each) => each !== undefined)
    if (!mount || user === 0 || !standIn(textAt(container, "image"))) continue
    it.assume({
      id: `writable/${namespaceOf(object)}/${nameOf(object)}`,
      text: `Container ${textAt(container, "name")} can write to its volume. Without \`securityContext.fsGroup\`, a user other than root gets "Permission denied" in ${textAt(mount, "mountPath")}.`,
      command: kubectl(`logs ${podsOf({ object })} --previous`, namespaceOf(object)),
      symptoms: ["crash"],
      fields: [field(`${containerPath(spec, container)}.volumeMounts[${textAt(mount, "name")}]`)],
      isSuspect: true,
    })
  }
}
