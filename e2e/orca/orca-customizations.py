# Orca loads this file when it starts. It writes each utterance to a file, in place of a speech synthesiser.
import os

from orca import braille, debug, settings, speech

settings.enableKeyEcho = False
settings.enableSound = False
speech.init = speech.sayAll = braille.init = lambda *_args, **_options: False

utterances = open(os.environ["ORCA_UTTERANCES"], "a", buffering=1)


def keep_utterance(_level, text="", _timestamp=False):
    if str(text).startswith("SPEECH OUTPUT:"):
        print(" ".join(str(text).split()), file=utterances)


debug.println = keep_utterance
