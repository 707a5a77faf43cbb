import { useState, type ComponentProps, type ReactNode } from "react"

/** The props that a menu receives from its button. */
export interface MenuProps {
  readonly button: HTMLElement
  readonly close: () => void
}

interface Props extends ComponentProps<"button"> {
  readonly menu: (props: MenuProps) => ReactNode
}

/** Gives a menu its own hooks, and keeps it mounted when `menu` is a new closure. */
const OpenMenu = ({ menu, ...props }: MenuProps & Pick<Props, "menu">): ReactNode => menu(props)

/** A button that opens a menu, which may be loaded on demand. */
export function MenuButton({ menu, ...rest }: Props) {
  const [button, setButton] = useState<HTMLElement | null>(null)
  const [open, setOpen] = useState(false)
  return (
    <>
      <button
        ref={setButton}
        type="button"
        aria-haspopup="menu"
        aria-expanded={open}
        data-state={open ? "open" : "closed"}
        onClick={() => setOpen(!open)}
        onKeyDown={(event) => {
          if (event.key !== "ArrowDown") return
          event.preventDefault()
          setOpen(true)
        }}
        {...rest}
      />
      {open && button && <OpenMenu menu={menu} button={button} close={() => setOpen(false)} />}
    </>
  )
}
