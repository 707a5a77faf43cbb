import * as Dropdown from "@radix-ui/react-dropdown-menu"
import {
  ChevronLeft,
  ChevronRight,
  Ellipsis,
  Fullscreen,
  MonitorOff,
  NotebookText,
  Pause,
  Play,
  SquareTerminal,
  StickyNote,
  Undo2,
  X,
} from "lucide-react"
import type { ReactNode } from "react"
import { showWholeCluster, useDirection } from "../../stage/diagram/direction.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { offeredViews, showView, useDiagramView } from "../../view-state/diagram-view.ts"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { MenuButton, type MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { Choice, Menu, MenuHeading, RadioChoice } from "../../widgets/menu.tsx"
import { blank, enterFullScreen, showSpeakerView, toggleTerminal } from "./keys.ts"
import {
  goToMoment,
  next,
  playOrPause,
  previous,
  returnToScript,
  useIsOffScript,
  usePresenter,
  useStep,
} from "./presenter.ts"
import { nameOf } from "./script.ts"
import { Button } from "../../widgets/button.tsx"
import { toggleNotes } from "./stage-state.ts"
import { endLecture } from "../../view-state/lecture.ts"

/** The lecturer's buttons, at the end of the title bar. */
export function Controls(): ReactNode {
  const t = useText()
  const number = (useStep()?.index ?? 0) + 1
  const count = useWorld(({ moments }) => moments.length)
  const isPlayingStep = usePresenter(({ motion }) => motion === "playing")
  const playing = useWorld((state) => state.playing) || isPlayingStep
  const isOffScript = useIsOffScript()
  return (
    <div className="flex shrink-0 items-center text-body [zoom:var(--zoom)]" data-no-export>
      {isOffScript && (
        <Button
          icon={Undo2}
          aria-keyshortcuts="Backspace"
          variant="primary"
          className="mr-2"
          onClick={returnToScript}
          data-testid="lecture-return"
        >
          {t("lecture>stage>back")}
        </Button>
      )}
      <IconButton
        icon={playing ? Pause : Play}
        label={t(playing ? "timeline>pause" : "timeline>play")}
        press="Space"
        onClick={playOrPause}
      />
      <IconButton icon={ChevronLeft} label={t("lecture>stage>previous")} press="PageUp" onClick={previous} />
      <span className="min-w-10 text-center text-muted" data-testid="lecture-position">
        {t("lecture>stage>position", { number, count })}
      </span>
      <IconButton icon={ChevronRight} label={t("lecture>stage>next")} press="PageDown" onClick={next} />
      <IconButton icon={NotebookText} label={t("lecture>stage>speakerView")} press="S" onClick={showSpeakerView} />
      <MenuButton
        menu={OptionsMenu}
        className="diagram-button"
        aria-label={t("lecture>stage>options")}
        data-testid="lecture-options"
      >
        <Ellipsis size={16} aria-hidden="true" />
      </MenuButton>
      <IconButton icon={X} label={t("lecture>stage>exit")} press="Escape" onClick={endLecture} />
    </div>
  )
}

function OptionsMenu(props: MenuProps): ReactNode {
  const t = useText()
  const moments = useWorld((state) => state.moments)
  const view = useDiagramView((state) => state.view)
  const { isPartial, isWhole } = useDirection((state) => state)
  const index = useStep()?.index
  return (
    <Menu {...props} className="w-72">
      <MenuItems
        actions={[
          {
            id: "lecture-full-screen",
            icon: Fullscreen,
            name: t("lecture>stage>fullScreen"),
            press: "F5",
            run: enterFullScreen,
          },
          {
            id: "lecture-show-terminal",
            icon: SquareTerminal,
            name: t("lecture>stage>showTerminal"),
            press: "E",
            run: toggleTerminal,
          },
          {
            id: "lecture-show-notes",
            icon: StickyNote,
            name: t("lecture>stage>notesOnScreen"),
            press: "N",
            run: toggleNotes,
          },
          { id: "lecture-blank", icon: MonitorOff, name: t("lecture>stage>blank"), press: "B", run: blank },
        ]}
      />
      <MenuHeading>{t("lecture>stage>views")}</MenuHeading>
      <Dropdown.RadioGroup value={view} onValueChange={showView} className="grid grid-cols-2">
        {offeredViews.map((id) => (
          <RadioChoice key={id} value={id}>
            {t(`views>name>${id}`)}
          </RadioChoice>
        ))}
      </Dropdown.RadioGroup>
      {isPartial && (
        <Choice on={isWhole} change={showWholeCluster}>
          {t("views>tools>whole")}
        </Choice>
      )}
      <MenuHeading>{t("lecture>goTo")}</MenuHeading>
      <Dropdown.RadioGroup value={String(index)}>
        {moments.map((moment, i) => (
          <RadioChoice key={i} value={String(i)} onSelect={() => goToMoment(i)}>
            <span className="min-w-0 flex-1 truncate">{nameOf(moment, i)}</span>
          </RadioChoice>
        ))}
      </Dropdown.RadioGroup>
    </Menu>
  )
}
