# Debian packages: signet-agent, signet-coordinator and signet. `./dev cross ARCH`
# makes them; here is what goes into each. Dependencies come from what the programs are linked against.
include(GNUInstallDirs)

set(SIGNET_MAINTAINER "Signet developers <signet@example.org>" CACHE STRING
    "Who answers for packages that are made here; a name and an address")
string(TIMESTAMP SIGNET_PACKAGE_DATE "%a, %d %b %Y %H:%M:%S +0000" UTC)  # heeds SOURCE_DATE_EPOCH
set(signet_packages_dir ${PROJECT_BINARY_DIR}/packages)
find_program(GZIP gzip REQUIRED)
add_custom_target(signet_packages)  # all that the packages and the archive hold
add_dependencies(signet_packages signet_launcher)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)

# A file in the form that Debian wants: compressed, without a name or a time inside.
function(signet_install_gz source name destination component)
  set(made ${signet_packages_dir}/${component}/${name}.gz)
  add_custom_command(OUTPUT ${made} COMMAND ${GZIP} -9nc ${source} > ${made} DEPENDS ${source} VERBATIM)
  add_custom_target(signet_gz_${component}_${name} ALL DEPENDS ${made})
  add_dependencies(signet_packages signet_gz_${component}_${name})
  install(FILES ${made} DESTINATION ${destination} COMPONENT ${component})
endfunction()

# Common to all packages: program, manual page, copyright and changelog.
function(signet_package component package folder)
  file(MAKE_DIRECTORY ${signet_packages_dir}/${component})
  add_dependencies(signet_packages ${package})
  install(TARGETS ${package} DESTINATION bin COMPONENT ${component})
  signet_install_gz(${PROJECT_SOURCE_DIR}/${folder}/deploy/${package}.1 ${package}.1 share/man/man1 ${component})
  configure_file(${PROJECT_SOURCE_DIR}/cmake/packages/changelog.in ${signet_packages_dir}/changelog @ONLY)
  signet_install_gz(${signet_packages_dir}/changelog changelog share/doc/${package} ${component})
  install(FILES ${PROJECT_SOURCE_DIR}/cmake/packages/copyright DESTINATION share/doc/${package}
          COMPONENT ${component})
  set(overrides "")
  if(component STREQUAL "agent")
    set(overrides "# signet.py is for trainers of the user's own: a board without one needs no Python.\nsignet-agent: python-package-missing-depends-on-python")
  endif()
  configure_file(${PROJECT_SOURCE_DIR}/cmake/packages/lintian-overrides.in
                 ${signet_packages_dir}/${component}/lintian-overrides @ONLY)
  install(FILES ${signet_packages_dir}/${component}/lintian-overrides DESTINATION share/lintian/overrides
          RENAME ${package} COMPONENT ${component})
endfunction()

# Services also have a unit, a user, a default configuration, and maintainer scripts. More units of the package follow.
function(signet_service_package component PACKAGE folder)
  string(JOIN " " units ${PACKAGE}.service ${ARGN})
  signet_package(${component} ${PACKAGE} ${folder})
  set(deploy ${PROJECT_SOURCE_DIR}/${folder}/deploy)
  install(FILES ${deploy}/${PACKAGE}.service DESTINATION lib/systemd/system COMPONENT ${component})
  install(FILES ${deploy}/${PACKAGE}.sysusers DESTINATION lib/sysusers.d RENAME ${PACKAGE}.conf
          COMPONENT ${component})
  # Not a file in /etc: each board has its own configuration there, and dpkg would ask about it at upgrades.
  # postinst copies this one where there is none yet. The folder is the package's, as it was when the file was.
  install(DIRECTORY DESTINATION /etc/signet COMPONENT ${component} EXCLUDE_FROM_ALL)
  install(FILES ${deploy}/${component}.toml DESTINATION share/${PACKAGE} COMPONENT ${component})
  set(control ${signet_packages_dir}/${component})
  foreach(script preinst postinst prerm postrm)
    configure_file(${PROJECT_SOURCE_DIR}/cmake/packages/${script}.in ${control}/${script} @ONLY
                   FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
                                    WORLD_READ WORLD_EXECUTE)
  endforeach()
  string(TOUPPER ${component} COMPONENT)
  set(CPACK_DEBIAN_${COMPONENT}_PACKAGE_CONTROL_EXTRA
      "${control}/preinst;${control}/postinst;${control}/prerm;${control}/postrm"
      PARENT_SCOPE)
endfunction()

signet_service_package(agent signet-agent agent signet-trainer.service signet-join.service)
signet_service_package(coordinator signet-coordinator coordinator signet-serve.service)
install(FILES ${PROJECT_SOURCE_DIR}/coordinator/deploy/signet-serve.service
              ${PROJECT_SOURCE_DIR}/coordinator/deploy/signet-retrain@.service
              ${PROJECT_SOURCE_DIR}/coordinator/deploy/signet-retrain@.timer
        DESTINATION lib/systemd/system COMPONENT coordinator)
signet_package(cli signet cli)
install(FILES ${PROJECT_SOURCE_DIR}/agent/deploy/signet-predict@.service ${PROJECT_SOURCE_DIR}/agent/deploy/signet-record@.service
        DESTINATION lib/systemd/system COMPONENT agent)
# Always enabled, because a freshly flashed card has nobody to enable it.
install(FILES ${PROJECT_SOURCE_DIR}/agent/deploy/signet-join.service DESTINATION lib/systemd/system COMPONENT agent)
file(CREATE_LINK ../signet-join.service ${signet_packages_dir}/agent/signet-join.service SYMBOLIC)
install(FILES ${signet_packages_dir}/agent/signet-join.service DESTINATION lib/systemd/system/multi-user.target.wants
        COMPONENT agent)
# For trainers of the user's own.
install(FILES ${PROJECT_SOURCE_DIR}/agent/deploy/signet-trainer.service DESTINATION lib/systemd/system COMPONENT agent)
install(FILES ${PROJECT_SOURCE_DIR}/python/signet.py DESTINATION lib/python3/dist-packages COMPONENT agent)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/python/examples DESTINATION share/doc/signet-agent COMPONENT agent)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/jobs DESTINATION share/signet-coordinator COMPONENT coordinator
        FILES_MATCHING PATTERN "*.toml")
install(DIRECTORY ${PROJECT_SOURCE_DIR}/coordinator/deploy/monitoring DESTINATION share/signet-coordinator
        COMPONENT coordinator)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME signet)
set(CPACK_PACKAGE_VERSION ${SIGNET_VERSION})
set(CPACK_PACKAGE_CONTACT "${SIGNET_MAINTAINER}")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_OUTPUT_FILE_PREFIX ${PROJECT_BINARY_DIR}/packages/deb)
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL agent coordinator cli)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
if(SIGNET_ARCH)
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE ${SIGNET_ARCH})
endif()

set(signet_about "Signet trains one model on many small computers. Agents send the signs of their\ngradients, one bit per parameter, and a coordinator takes the majority.")
set(CPACK_DEBIAN_AGENT_PACKAGE_NAME signet-agent)
set(CPACK_DEBIAN_AGENT_DESCRIPTION "federated training by sign votes: the learner on a board\n${signet_about}\n.\nThis is the service for each board: it trains on data that never leave it.")
set(CPACK_DEBIAN_COORDINATOR_PACKAGE_NAME signet-coordinator)
set(CPACK_DEBIAN_COORDINATOR_DESCRIPTION "federated training by sign votes: the coordinator\n${signet_about}\n.\nThis is the service that counts the votes, one for each fleet.")
set(CPACK_DEBIAN_CLI_PACKAGE_NAME signet)
set(CPACK_DEBIAN_CLI_DESCRIPTION "federated training by sign votes: the operator's command\n${signet_about}\n.\nThis is the command line: it asks a running coordinator, and simulates fleets.")
set(signet_sysusers "systemd | systemd-standalone-sysusers")
set(CPACK_DEBIAN_AGENT_PACKAGE_DEPENDS "${signet_sysusers}")
set(CPACK_DEBIAN_COORDINATOR_PACKAGE_DEPENDS "${signet_sysusers}")
set(CPACK_DEBIAN_AGENT_PACKAGE_SUGGESTS "libnss-mdns, avahi-daemon, avahi-utils, python3-numpy, python3-torch")
set(CPACK_DEBIAN_COORDINATOR_PACKAGE_SUGGESTS "signet, avahi-daemon, ca-certificates")
include(CPack)
