import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { ChevronDown } from "lucide-react"
import type { ReactNode } from "react"
import type { CallKind, MapCall } from "../../../../worker/protocol/map.ts"
import { MenuButton } from "../../../widgets/menu-button.tsx"
import { Menu, RadioChoice } from "../../../widgets/menu.tsx"
import { mapText } from "./text.ts"

interface Props {
  readonly kind: MapCall["kind"]
  readonly kinds: readonly CallKind[]
  readonly onChange: (kind: CallKind) => void
}

/** Not a `select`, whose arrow keys would start a rollout for each kind that they pass. */
export const KindMenu = ({ kind, kinds, onChange }: Props): ReactNode => (
  <MenuButton
    className="map-select inline-flex items-center gap-1"
    aria-label={`${mapText("call>kind")}: ${mapText(`kind>${kind}`)}`}
    data-testid="call-kind"
    menu={(props) => (
      <Menu {...props} className="max-w-80">
        <Dropdown.RadioGroup value={kind}>
          {kinds.map((each) => (
            <RadioChoice key={each} value={each} onSelect={() => each !== kind && onChange(each)}>
              <span className="flex-1">
                {mapText(`kind>${each}`)}
                <span className="block text-tiny text-muted">{mapText(`kindHint>${each}`)}</span>
              </span>
            </RadioChoice>
          ))}
        </Dropdown.RadioGroup>
      </Menu>
    )}
  >
    {mapText(`kind>${kind}`)}
    <ChevronDown size={14} aria-hidden="true" className="text-muted" />
  </MenuButton>
)
