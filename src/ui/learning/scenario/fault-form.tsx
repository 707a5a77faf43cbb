import { Zap } from "lucide-react"
import { useMemo, useState, type ReactNode } from "react"
import type { JsonObject } from "../../../core/base/json.ts"
import type { FaultFacts } from "../../../worker/protocol/lesson.ts"
import { useWorld, type World } from "../../cluster/engine/world.ts"
import { Fields, SelectField } from "../../widgets/form-fields.tsx"
import { useText } from "../../widgets/text.ts"
import { changedFault, FaultFields, faultName, newFault, type FaultTargets } from "./fault-fields.tsx"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { isSystemNamespace } from "../../cluster/engine/addon-namespaces.ts"
import { injectFault } from "./runner/actions.ts"

/** A form for injecting a fault into the open cluster. */
export function FaultForm({ faults }: { readonly faults: readonly FaultFacts[] }): ReactNode {
  const t = useText()
  // Select a single string, so that this re-renders only when the targets change.
  const listed = useWorld((state) => JSON.stringify(targetsIn(state)))
  const targets = useMemo(() => JSON.parse(listed) as FaultTargets, [listed])
  const [edited, setEdited] = useState<JsonObject>()
  const facts = faults.find(({ kind }) => kind === edited?.["kind"]) ?? faults[0]
  if (!facts) return null
  const fault = edited ?? newFault(facts, targets)
  const lacksTarget = facts.targets !== "nothing" && !("target" in fault)
  return (
    <form
      className="grid gap-2.5 text-small"
      data-testid="fault-form"
      onSubmit={(event) => {
        event.preventDefault()
        if (!lacksTarget) injectFault(fault)
      }}
    >
      <SelectField
        label={t("scenario>direct>fault")}
        value={facts.kind}
        options={faults.map(({ kind }) => [kind, faultName(kind)])}
        onChange={(kind) => setEdited(newFault(faults.find((each) => each.kind === kind) ?? facts, targets))}
      />
      <Fields>
        <FaultFields
          facts={facts}
          targets={targets}
          fault={fault}
          onChange={(path, value) => setEdited(changedFault(fault, path, value))}
        />
      </Fields>
      {lacksTarget && <p role="alert">{t("scenario>direct>missing")}</p>}
      <ButtonRow>
        <Button icon={Zap} variant="primary" type="submit" disabled={lacksTarget} data-testid="strike">
          {t("scenario>direct>strike")}
        </Button>
      </ButtonRow>
    </form>
  )
}

function targetsIn({ hosts, pods }: Pick<World, "hosts" | "pods">): FaultTargets {
  const own = [...pods.values()].filter(({ namespace, mirror }) => !isSystemNamespace(namespace) && !mirror)
  const groups = own.flatMap(({ namespace, labels }) =>
    Object.entries(labels)
      // A label such as `pod-template-hash` selects only one revision of a template.
      .filter(([name]) => !name.endsWith("-hash"))
      .map(([name, value]) => {
        const selector = `${name}=${value}`
        return { namespace, selector, label: namespace === "default" ? selector : `${namespace}: ${selector}` }
      }),
  )
  return {
    machines: [...hosts.values()].map(({ name, role, zone }) => ({ name, role, zone })),
    pods: [...new Map(groups.map((group) => [group.label, group])).values()].toSorted((a, b) =>
      a.label.localeCompare(b.label),
    ),
    images: [...new Set(own.map(({ image }) => image))].toSorted(),
    containers: [],
  }
}
