import * as Dropdown from "@radix-ui/react-dropdown-menu"
import experiment from "../../../../lessons/50-probes/period.yaml?raw"
import { useText } from "../../widgets/text.ts"
import { Menu } from "../../widgets/menu.tsx"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { exampleNames } from "./example-names.ts"
import { loadExample } from "./load-example.ts"
import { openOperatorExample } from "./operator-example.ts"
import { replaceDraft } from "./draft.ts"

const itemClass = "rounded px-2 py-1 outline-none data-highlighted:bg-hover forced-colors:data-highlighted:outline-2"

export function ExamplesMenu(props: MenuProps) {
  const t = useText()
  return (
    <Menu {...props} align="start" className="max-w-80">
      <Dropdown.Label className="px-2 pt-1 pb-1.5 text-small font-semibold text-muted">
        {t("editor>examplesTitle")}
      </Dropdown.Label>
      {exampleNames.map((name) => (
        <Dropdown.Item
          key={name}
          data-testid={`example-${name}`}
          className={itemClass}
          onSelect={() => void loadExample(name)}
        >
          {t(`example>${name}`)}
        </Dropdown.Item>
      ))}
      <Dropdown.Item data-testid="operator-example" className={itemClass} onSelect={openOperatorExample}>
        {t("editor>operatorExample")}
      </Dropdown.Item>
      <Dropdown.Item data-testid="experiment-example" className={itemClass} onSelect={() => replaceDraft(experiment)}>
        {t("editor>experimentExample")}
      </Dropdown.Item>
      <p className="px-2 pt-1.5 pb-1 text-tiny text-muted">{t("editor>replaces")}</p>
    </Menu>
  )
}
