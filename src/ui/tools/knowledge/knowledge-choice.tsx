import * as Dropdown from "@radix-ui/react-dropdown-menu"
import type { ReactNode } from "react"
import { knowledgeLevels } from "../../../worker/protocol/knowledge.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { isLive } from "../../platform/is-live.ts"
import { useText } from "../../widgets/text.ts"
import { RadioChoice, Submenu } from "../../widgets/menu.tsx"
import { chooseKnowledge, useKnowledge } from "./level.ts"

/** The levels of knowledge, as a submenu. A scenario that names a level allows only that and higher ones. */
export function KnowledgeChoice(): ReactNode {
  const t = useText()
  const level = useKnowledge()
  const lowest = useWorld(({ scenarioRun }) => scenarioRun?.knowledge ?? "Commands")
  // In an incident, revealing more is a hint that costs points.
  const isFixed = useWorld(({ exam, scenarioRun }) => exam !== undefined || scenarioRun?.asksCause === true)
  if (isLive || isFixed) return null
  return (
    <Submenu id="knowledge-menu" name={t("knowledge>title")}>
      <Dropdown.RadioGroup value={level} aria-label={t("knowledge>title")}>
        {knowledgeLevels
          .slice(knowledgeLevels.indexOf(lowest))
          .toReversed()
          .map((each) => (
            <RadioChoice
              key={each}
              value={each}
              onSelect={() => chooseKnowledge(each)}
              data-testid={`knowledge-${each}`}
            >
              {t(`knowledge>level>${each}`)}
            </RadioChoice>
          ))}
      </Dropdown.RadioGroup>
    </Submenu>
  )
}
