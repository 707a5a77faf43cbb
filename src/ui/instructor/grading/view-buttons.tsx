import type { ReactNode } from "react"
import { Button, ButtonRow } from "../../widgets/button.tsx"

interface Props<View> {
  readonly views: readonly View[]
  readonly shown: View
  readonly labelOf: (view: View) => string
  readonly onShow: (view: View) => void
}

/** Chooses one of the views of a class. */
export function ViewButtons<View extends string>({ views, shown, labelOf, onShow }: Props<View>): ReactNode {
  return (
    <ButtonRow>
      {views.map((each) => (
        <Button
          variant="secondary"
          key={each}
          aria-pressed={each === shown}
          className="aria-pressed:border-accent aria-pressed:font-medium aria-pressed:text-text"
          onClick={() => onShow(each)}
        >
          {labelOf(each)}
        </Button>
      ))}
    </ButtonRow>
  )
}
