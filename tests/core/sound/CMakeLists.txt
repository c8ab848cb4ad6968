signet_add_tests(sound SOURCES clips_test.cpp log_mel_test.cpp sound_reader_test.cpp LINK signet::sound signet::sndfile)
