// Runs before each test file that shares a process with other tests of the page. The file gets new copies of the page's
// modules, and so empty stores, and the real clock.
import { vi } from "vitest"

vi.resetModules()
vi.useRealTimers()
