import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { listAt, nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { kubectl } from "../../diagnosis/evidence.ts"
import { namespaceOf } from "../manifest.ts"
import type { Preparation } from "./preparation.ts"

const networkClient =
  /\b(nc|nslookup|getent|dig|ping|curl|wget|pg_isready|psql|mysqladmin|mysql|redis-cli)\b|\/dev\/tcp/

/** The init container that a Pod is stuck at, if it calls another host. */
export function waitingInitContainer({ spec, status }: Pod): Container | undefined {
  const stuck = status.initContainerStatuses?.find(({ ready }) => !ready)
  const container = spec.initContainers?.find(({ name }) => name === stuck?.name)
  const hasRun = stuck !== undefined && (stuck.state?.running !== undefined || stuck.restartCount > 0)
  const commandLine = [...(container?.command ?? []), ...(container?.args ?? [])].join(" ")
  return hasRun && networkClient.test(commandLine) ? container : undefined
}

const isSame = (each: JsonObject, { name, command, args }: Container): boolean =>
  JSON.stringify([each["name"], each["command"], each["args"]]) === JSON.stringify([name, command, args])

/** `waiting` were seen to wait forever in an earlier run. */
export function skipInitContainers(it: Preparation, waiting: readonly Container[]): void {
  for (const { object, spec, field } of it.workloads)
    for (const container of listAt(spec, "initContainers")) {
      if (!waiting.some((other) => isSame(container, other))) continue
      const name = textAt(container, "name")
      const holds = it.assume({
        id: `init/${nameOf(object)}/${name}`,
        text: `Init container ${name} never finished, and was skipped. What it waits for runs elsewhere, under that name and port.`,
        command: kubectl(`logs POD -c ${name}`, namespaceOf(object)),
        symptoms: ["creating", "pending", "crash", "unready"],
        fields: [field(`initContainers[${name}]`)],
        gate: { name: "init", word: "skipped" },
        isSuspect: true,
        changesInput: true,
        control: "withdraw",
      })
      if (holds) spec["initContainers"] = listAt(spec, "initContainers").filter((each) => each !== container)
    }
}
