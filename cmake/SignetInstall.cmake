# What `cmake --install` installs, as the components agent, coordinator and cli. library/ adds its own.
find_program(GZIP gzip REQUIRED)
set(signet_packages_dir ${PROJECT_BINARY_DIR}/packages)
add_custom_target(signet_installed ALL)

# signet_install_gz(COMPONENT NAME DESTINATION SOURCE...): the sources as one file NAME.gz, without a name or a time inside.
function(signet_install_gz component name destination)
  set(made ${signet_packages_dir}/${component}/${name}.gz)
  add_custom_command(OUTPUT ${made} COMMAND cat ${ARGN} | ${GZIP} -9n > ${made} DEPENDS ${ARGN} VERBATIM)
  target_sources(signet_installed_${component} PRIVATE ${made})
  install(FILES ${made} DESTINATION ${destination} COMPONENT ${component})
endfunction()

# The program writes its manual page and its completion scripts.
function(signet_install_help component program)
  set(made ${signet_packages_dir}/${component}/help)
  foreach(what man bash zsh)
    add_custom_command(OUTPUT ${made}.${what} COMMAND ${program} --generate ${what} > ${made}.${what} DEPENDS ${program} VERBATIM)
  endforeach()
  target_sources(signet_installed_${component} PRIVATE ${made}.bash ${made}.zsh)
  signet_install_gz(${component} ${program}.1 share/man/man1 ${made}.man ${PROJECT_SOURCE_DIR}/${component}/deploy/${program}.man)
  install(FILES ${made}.bash DESTINATION share/bash-completion/completions RENAME ${program} COMPONENT ${component})
  # Debian has a folder of its own for packages.
  install(FILES ${made}.zsh DESTINATION share/zsh/$<IF:$<BOOL:${SIGNET_BUNDLED}>,vendor-completions,site-functions>
          RENAME _${program} COMPONENT ${component})
endfunction()

# The target signet_installed_COMPONENT builds all files of that component.
function(signet_install_program component program)
  add_custom_target(signet_installed_${component})
  add_dependencies(signet_installed_${component} ${program})
  add_dependencies(signet_installed signet_installed_${component})
  file(MAKE_DIRECTORY ${signet_packages_dir}/${component})
  install(TARGETS ${program} DESTINATION bin COMPONENT ${component})
  # Each program has the manual that its messages cite, because a machine may have only one of the packages.
  install(DIRECTORY docs DESTINATION share/doc/${program} COMPONENT ${component})
  install(FILES README.md DESTINATION share/doc/${program} COMPONENT ${component})
  if(NOT CMAKE_CROSSCOMPILING)
    set_target_properties(${program} PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON)  # for libraries outside the system's folders
  endif()
  if(NOT CMAKE_CROSSCOMPILING OR CMAKE_CROSSCOMPILING_EMULATOR)
    signet_install_help(${component} ${program})
  else()
    message(STATUS "${program} gets no manual page and no completion, because there is no emulator that runs it")
  endif()
endfunction()

# signet_install_units(COMPONENT UNIT...), and the user who runs them.
function(signet_install_units component)
  set(deploy ${PROJECT_SOURCE_DIR}/${component}/deploy)
  install(FILES ${deploy}/signet-${component}.sysusers DESTINATION lib/sysusers.d RENAME signet-${component}.conf
          COMPONENT ${component})
  install(SCRIPT ${PROJECT_SOURCE_DIR}/cmake/SignetRelocateUnit.cmake COMPONENT ${component})
  foreach(unit ${ARGN})
    install(FILES ${deploy}/${unit} DESTINATION lib/systemd/system COMPONENT ${component})
    install(CODE "signet_relocate_unit(${unit})" COMPONENT ${component})
  endforeach()
endfunction()

signet_install_program(cli signet)
signet_install_program(coordinator signet-coordinator)
install(FILES coordinator/deploy/coordinator.toml DESTINATION share/signet-coordinator COMPONENT coordinator)
install(DIRECTORY jobs DESTINATION share/signet-coordinator COMPONENT coordinator FILES_MATCHING PATTERN "*.toml")
install(DIRECTORY coordinator/deploy/monitoring DESTINATION share/signet-coordinator COMPONENT coordinator)
if(NOT LINUX)
  return()
endif()
signet_install_units(coordinator signet-coordinator.service signet-serve.service signet-retrain@.service signet-retrain@.timer)
install(FILES coordinator/deploy/signet-coordinator.rules DESTINATION share/polkit-1/rules.d COMPONENT coordinator)

signet_install_program(agent signet-agent)
install(FILES agent/deploy/agent.toml DESTINATION share/signet-agent COMPONENT agent)
signet_install_units(agent
  signet-agent.service signet-join.service signet-predict@.service signet-record@.service signet-trainer.service)
# Always enabled, because a freshly flashed card has nobody to enable it.
file(CREATE_LINK ../signet-join.service ${signet_packages_dir}/agent/signet-join.service SYMBOLIC)
install(FILES ${signet_packages_dir}/agent/signet-join.service DESTINATION lib/systemd/system/multi-user.target.wants
        COMPONENT agent)
# For trainers of the user's own.
install(FILES python/signet.py DESTINATION lib/python3/dist-packages COMPONENT agent)
install(DIRECTORY python/examples DESTINATION share/doc/signet-agent COMPONENT agent)
