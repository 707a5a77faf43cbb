import * as Dropdown from "@radix-ui/react-dropdown-menu"
import type { ReactNode } from "react"
import { usePolicy } from "../../cluster/engine/policy.ts"
import { isLive } from "../../platform/is-live.ts"
import { useText } from "../../widgets/text.ts"
import { RadioChoice, Submenu } from "../../widgets/menu.tsx"
import { chooseKnowledge } from "./level.ts"

/** The levels of knowledge that the user may choose, as a submenu. */
export function KnowledgeChoice(): ReactNode {
  const t = useText()
  const { level, levels } = usePolicy()
  if (isLive || levels.length === 0) return null
  return (
    <Submenu id="knowledge-menu" name={t("knowledge>title")}>
      <Dropdown.RadioGroup value={level} aria-label={t("knowledge>title")}>
        {levels.toReversed().map((each) => (
          <RadioChoice key={each} value={each} onSelect={() => chooseKnowledge(each)} data-testid={`knowledge-${each}`}>
            {t(`knowledge>level>${each}`)}
          </RadioChoice>
        ))}
      </Dropdown.RadioGroup>
    </Submenu>
  )
}
