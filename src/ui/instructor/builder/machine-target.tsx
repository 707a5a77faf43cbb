// The target of a fault on machines: those that the author chooses, or the node of some Pods.
import type { ReactNode } from "react"
import { text } from "../../../core/base/json-path.ts"
import type { FaultFacts } from "../../../worker/protocol/lesson.ts"
import { NamedTarget, newFault, PodFields, type FaultFieldsProps } from "../../learning/scenario/fault-fields.tsx"
import { SelectField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import { nodeOfPods, readNodeOfPods } from "./node-of-pods.ts"
import { objectOf } from "./spec.ts"

export const canHitNodeOfPods = ({ kind, targets, roles }: FaultFacts): boolean =>
  targets === "machines" && roles.includes("worker") && kind !== "ZoneOutage"

/** These would end the string in the expression, and no selector or namespace has them. */
const withoutQuotes = (typed: string): string => typed.replaceAll(/['\\{}]/g, "")

export function MachineTarget(props: FaultFieldsProps): ReactNode {
  const { facts, fault, targets, onChange } = props
  const pods = readNodeOfPods(objectOf(fault["target"]))
  const [firstPods = { selector: "", namespace: "default" }] = targets.pods
  return (
    <>
      <SelectField
        className="sm:col-span-2"
        label={t("faults>target")}
        hint={pods && t("faults>nodeOfPodsHint")}
        value={pods ? "nodeOfPods" : "machines"}
        options={(["machines", "nodeOfPods"] as const).map((each) => [each, t(`faults>targets>${each}`)])}
        onChange={(chosen) =>
          onChange(["target"], chosen === "machines" ? newFault(facts, targets)["target"] : nodeOfPods(firstPods))
        }
      />
      {pods ? (
        <PodFields
          targets={targets}
          target={{ selector: pods.selector, ...(pods.namespace !== "default" && { namespace: pods.namespace }) }}
          onChange={({ selector, namespace = "default" }) =>
            onChange(
              ["target"],
              nodeOfPods({ selector: withoutQuotes(text(selector)), namespace: withoutQuotes(text(namespace)) }),
            )
          }
        />
      ) : (
        <NamedTarget {...props} />
      )}
    </>
  )
}
